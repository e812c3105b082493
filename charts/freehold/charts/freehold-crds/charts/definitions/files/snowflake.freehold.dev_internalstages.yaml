# Generated from the kind declarations by `make generate`; never edited by hand.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: internalstages.snowflake.freehold.dev
spec:
  group: snowflake.freehold.dev
  scope: Namespaced
  names:
    kind: InternalStage
    listKind: InternalStageList
    plural: internalstages
    singular: internalstage
    shortNames:
    - istg
    categories:
    - freehold
    - snowflake
  versions:
  - name: v1alpha1
    served: true
    storage: true
    additionalPrinterColumns:
    - name: READY
      jsonPath: .status.conditions[?(@.type=="Ready")].status
      type: string
    - name: SYNCED
      jsonPath: .status.conditions[?(@.type=="Synced")].status
      type: string
    - name: SNOWFLAKE-NAME
      jsonPath: .spec.name
      type: string
    - name: DATABASE
      jsonPath: .status.showOutput.database_name
      type: string
    - name: SCHEMA
      jsonPath: .status.showOutput.schema_name
      type: string
    - name: PROVIDER
      jsonPath: .spec.providerRef.name
      type: string
      priority: 1
    - name: REASON
      jsonPath: .status.conditions[?(@.type=="Synced")].reason
      type: string
    - name: MESSAGE
      jsonPath: .status.conditions[?(@.type=="Synced")].message
      type: string
      priority: 1
    - name: AGE
      jsonPath: .metadata.creationTimestamp
      type: date
    subresources:
      status: {}
    schema:
      openAPIV3Schema:
        type: object
        description: A place for files in Snowflake's own storage.
        required:
        - spec
        properties:
          apiVersion:
            type: string
          kind:
            type: string
          metadata:
            type: object
          spec:
            description: A place for files in Snowflake's own storage.
            properties:
              providerRef:
                description: The account and credentials to work with.
                properties:
                  name:
                    description: Name of the ProviderConfig.
                    maxLength: 253
                    minLength: 1
                    type: string
                    default: default
                  namespace:
                    maxLength: 253
                    minLength: 1
                    type: string
                    description: Its namespace, which must allow this one; by default that of the resource.
                type: object
                default:
                  name: default
              useRole:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: Role that owns and changes the object; the ProviderConfig must allow it. By default the ProviderConfig's
                  role. Can't be changed.
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'useRole can''t be changed: it is part of what the object is; make another resource, and delete
                    this one when it isn''t needed'
              deletionPolicy:
                enum:
                - Delete
                - Orphan
                type: string
                description: What happens to the object when the resource is deleted. By default Delete, but an adopted object
                  that holds data is dropped only when Delete is written out.
              vanishedPolicy:
                enum:
                - Stop
                - Recreate
                type: string
                description: What to do when the object has disappeared. By default Stop where it holds data, else Recreate.
              paused:
                description: Send nothing to Snowflake, not even a DROP, until this is false again.
                type: boolean
                default: false
              managementPolicies:
                description: Adoption, drift, observation and how updates are sent.
                properties:
                  adoptionPolicy:
                    description: 'What to do when the object exists already and isn''t ours: take it over, or leave it alone
                      and say so.'
                    enum:
                    - adopt
                    - fail-if-exists
                    type: string
                    default: fail-if-exists
                  driftPolicy:
                    description: 'What to do when the object was changed from outside: change it back, or only report it.'
                    enum:
                    - correct
                    - detect-only
                    type: string
                    default: correct
                  observeOnly:
                    description: 'Only watch the object: nothing is claimed, created, altered or dropped.'
                    type: boolean
                    default: false
                  createOrAlter:
                    type: boolean
                    description: Update the object by one CREATE OR ALTER instead of ALTER, where the account has that and
                      nothing that the spec doesn't set would be lost by it. By default false.
                type: object
                default:
                  adoptionPolicy: fail-if-exists
                  driftPolicy: correct
                  observeOnly: false
              databaseName:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: 'The database''s stored name. A single part: dots and quotes belong to the name. Can''t be changed.'
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'databaseName can''t be changed: it is part of what the object is; make another resource, and delete
                    this one when it isn''t needed'
              databaseRef:
                description: The Database that holds the object, in place of its name. Can't be changed.
                properties:
                  name:
                    description: Name of the resource.
                    maxLength: 253
                    minLength: 1
                    type: string
                  namespace:
                    maxLength: 253
                    minLength: 1
                    type: string
                    description: Its namespace; by default that of the referring resource.
                required:
                - name
                type: object
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'databaseRef can''t be changed: it is part of what the object is; make another resource, and delete
                    this one when it isn''t needed'
              schemaName:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: The schema's stored name. Can't be changed.
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'schemaName can''t be changed: it is part of what the object is; make another resource, and delete
                    this one when it isn''t needed'
              schemaRef:
                description: The Schema that holds the object, in place of its name. Can't be changed.
                properties:
                  name:
                    description: Name of the resource.
                    maxLength: 253
                    minLength: 1
                    type: string
                  namespace:
                    maxLength: 253
                    minLength: 1
                    type: string
                    description: Its namespace; by default that of the referring resource.
                required:
                - name
                type: object
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'schemaRef can''t be changed: it is part of what the object is; make another resource, and delete
                    this one when it isn''t needed'
              name:
                description: 'The object''s name as it is stored: case kept, never folded. Can''t be changed.'
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'name can''t be changed: it is part of what the object is; make another resource, and delete this
                    one when it isn''t needed'
              encryption:
                description: 'How the files are encrypted. It can''t be changed: another stage would be without the files.
                  Some changes need the annotation freehold.dev/force-new: the object is dropped and created again.'
                properties:
                  type:
                    description: 'By the client and by the server (SNOWFLAKE_FULL), which is the default, or by the server
                      alone (SNOWFLAKE_SSE), which files need that are read by pre-signed URLs. Some changes need the annotation
                      freehold.dev/force-new: the object is dropped and created again.'
                    enum:
                    - SNOWFLAKE_FULL
                    - SNOWFLAKE_SSE
                    type: string
                required:
                - type
                type: object
              directory:
                description: 'The directory table, which lists the files. Some changes need the annotation freehold.dev/force-new:
                  the object is dropped and created again.'
                properties:
                  enable:
                    description: Whether there is one. Streams on a stage without one fail.
                    type: boolean
                  refreshOnCreate:
                    type: boolean
                    description: Whether it is filled at creation. Snowflake took it in the past, and may refuse it.
                  autoRefresh:
                    type: boolean
                    description: 'Whether it is refreshed when files change. No change leads from one to the other. Some changes
                      need the annotation freehold.dev/force-new: the object is dropped and created again.'
                required:
                - enable
                type: object
                x-kubernetes-validations:
                - fieldPath: .enable
                  message: 'autoRefresh, refreshOnCreate: set enable to true, or leave them out'
                  rule: self.enable || (!has(self.autoRefresh) && !has(self.refreshOnCreate))
              fileFormat:
                description: How the files are read.
                properties:
                  formatName:
                    maxLength: 1024
                    minLength: 1
                    type: string
                    description: 'Fully-qualified name of a file format as SQL reads it: DATABASE.SCHEMA.NAME, with parts
                      quoted where they must be.'
                  formatRef:
                    description: The FileFormat, in place of its name.
                    properties:
                      name:
                        description: Name of the resource.
                        maxLength: 253
                        minLength: 1
                        type: string
                      namespace:
                        maxLength: 253
                        minLength: 1
                        type: string
                        description: Its namespace; by default that of the referring resource.
                    required:
                    - name
                    type: object
                  options:
                    description: A type with its options, which belong to the stage alone. Options that are left out have
                      their defaults.
                    properties:
                      type:
                        description: 'What the files are. No change leads from one to another. Some changes need the annotation
                          freehold.dev/force-new: the object is dropped and created again.'
                        enum:
                        - CSV
                        - JSON
                        - AVRO
                        - ORC
                        - PARQUET
                        - XML
                        type: string
                      compression:
                        enum:
                        - AUTO
                        - GZIP
                        - BZ2
                        - BROTLI
                        - ZSTD
                        - DEFLATE
                        - RAW_DEFLATE
                        - NONE
                        - LZO
                        - SNAPPY
                        type: string
                        description: How files are compressed. AUTO looks at the file; of PARQUET it means SNAPPY.
                      recordDelimiter:
                        maxLength: 256
                        minLength: 1
                        type: string
                        description: 'What ends a record: characters, escape sequences (\n), hex (\xC2\xA2) or octal values,
                          or NONE.'
                      fieldDelimiter:
                        maxLength: 256
                        minLength: 1
                        type: string
                        description: What ends a field, spelled as recordDelimiter.
                      multiLine:
                        type: boolean
                        description: Whether a record may go over several lines.
                      fileExtension:
                        maxLength: 256
                        type: string
                        description: Extension of files that are unloaded; by default it follows from type and compression.
                      parseHeader:
                        type: boolean
                        description: Whether the first row has the names of columns.
                      skipHeader:
                        minimum: 0
                        type: integer
                        description: Lines at the start of a file that are skipped.
                        format: int64
                      skipBlankLines:
                        type: boolean
                        description: Whether blank lines are skipped; else they end in an error.
                      dateFormat:
                        maxLength: 256
                        minLength: 1
                        type: string
                        description: Format of dates, or AUTO.
                      timeFormat:
                        maxLength: 256
                        minLength: 1
                        type: string
                        description: Format of times, or AUTO.
                      timestampFormat:
                        maxLength: 256
                        minLength: 1
                        type: string
                        description: Format of timestamps, or AUTO.
                      binaryFormat:
                        enum:
                        - HEX
                        - BASE64
                        - UTF8
                        type: string
                        description: How binary values are written as text.
                      escape:
                        maxLength: 16
                        minLength: 1
                        type: string
                        description: The character that escapes others in every field, or NONE.
                      escapeUnenclosedField:
                        maxLength: 16
                        minLength: 1
                        type: string
                        description: The character that escapes others in fields without enclosure, or NONE. By default the
                          backslash.
                      trimSpace:
                        type: boolean
                        description: Whether blanks around values are removed.
                      fieldOptionallyEnclosedBy:
                        maxLength: 16
                        minLength: 1
                        type: string
                        description: The single or double quote around texts, or NONE.
                      nullIf:
                        items:
                          maxLength: 1024
                          type: string
                        maxItems: 100
                        type: array
                        description: Texts that stand for NULL, as they stand in the file. By default \N in CSV, and none
                          elsewhere.
                      errorOnColumnCountMismatch:
                        type: boolean
                        description: Whether another number of fields than the table has columns is an error.
                      replaceInvalidCharacters:
                        type: boolean
                        description: Whether invalid UTF-8 is replaced.
                      emptyFieldAsNull:
                        type: boolean
                        description: Whether an empty field is NULL.
                      skipByteOrderMark:
                        type: boolean
                        description: Whether a byte order mark is skipped.
                      encoding:
                        enum:
                        - BIG5
                        - EUCJP
                        - EUCKR
                        - GB18030
                        - IBM420
                        - IBM424
                        - IBM949
                        - ISO2022CN
                        - ISO2022JP
                        - ISO2022KR
                        - ISO88591
                        - ISO88592
                        - ISO88595
                        - ISO88596
                        - ISO88597
                        - ISO88598
                        - ISO88599
                        - ISO885915
                        - KOI8R
                        - SHIFTJIS
                        - UTF8
                        - UTF16
                        - UTF16BE
                        - UTF16LE
                        - UTF32
                        - UTF32BE
                        - UTF32LE
                        - WINDOWS1250
                        - WINDOWS1251
                        - WINDOWS1252
                        - WINDOWS1253
                        - WINDOWS1254
                        - WINDOWS1255
                        - WINDOWS1256
                        type: string
                        description: Character set of the files.
                      enableOctal:
                        type: boolean
                        description: Whether numbers may be octal.
                      allowDuplicate:
                        type: boolean
                        description: Whether a field may occur twice in an object; the last one counts.
                      stripOuterArray:
                        type: boolean
                        description: Whether the outermost brackets are removed, so that each item is a record.
                      stripNullValues:
                        type: boolean
                        description: Whether fields and items that are null are removed.
                      ignoreUtf8Errors:
                        type: boolean
                        description: 'Whether invalid UTF-8 is replaced: the older name of replaceInvalidCharacters.'
                      snappyCompression:
                        type: boolean
                        description: Whether files that are unloaded are compressed by Snappy. Snowflake doesn't tell it afterwards.
                      binaryAsText:
                        type: boolean
                        description: Whether columns without a logical type are read as UTF-8 text.
                      useLogicalType:
                        type: boolean
                        description: Whether logical types in the files are heeded.
                      useVectorizedScanner:
                        type: boolean
                        description: Whether the faster scanner is used.
                      preserveSpace:
                        type: boolean
                        description: Whether blanks around the content of elements stay.
                      stripOuterElement:
                        type: boolean
                        description: Whether the outermost element is removed, so that each one inside is a record.
                      disableSnowflakeData:
                        type: boolean
                        description: Whether Snowflake's own tags aren't recognised.
                      disableAutoConvert:
                        type: boolean
                        description: Whether numbers and Booleans stay texts.
                    required:
                    - type
                    type: object
                    x-kubernetes-validations:
                    - fieldPath: .compression
                      message: compression is an option of CSV, JSON, AVRO, PARQUET and XML
                      rule: '!has(self.compression) || self.type in [''CSV'', ''JSON'', ''AVRO'', ''PARQUET'', ''XML'']'
                    - fieldPath: .recordDelimiter
                      message: recordDelimiter is an option of CSV
                      rule: '!has(self.recordDelimiter) || self.type in [''CSV'']'
                    - fieldPath: .fieldDelimiter
                      message: fieldDelimiter is an option of CSV
                      rule: '!has(self.fieldDelimiter) || self.type in [''CSV'']'
                    - fieldPath: .multiLine
                      message: multiLine is an option of CSV and JSON
                      rule: '!has(self.multiLine) || self.type in [''CSV'', ''JSON'']'
                    - fieldPath: .fileExtension
                      message: fileExtension is an option of CSV and JSON
                      rule: '!has(self.fileExtension) || self.type in [''CSV'', ''JSON'']'
                    - fieldPath: .parseHeader
                      message: parseHeader is an option of CSV
                      rule: '!has(self.parseHeader) || self.type in [''CSV'']'
                    - fieldPath: .skipHeader
                      message: skipHeader is an option of CSV
                      rule: '!has(self.skipHeader) || self.type in [''CSV'']'
                    - fieldPath: .skipBlankLines
                      message: skipBlankLines is an option of CSV
                      rule: '!has(self.skipBlankLines) || self.type in [''CSV'']'
                    - fieldPath: .dateFormat
                      message: dateFormat is an option of CSV and JSON
                      rule: '!has(self.dateFormat) || self.type in [''CSV'', ''JSON'']'
                    - fieldPath: .timeFormat
                      message: timeFormat is an option of CSV and JSON
                      rule: '!has(self.timeFormat) || self.type in [''CSV'', ''JSON'']'
                    - fieldPath: .timestampFormat
                      message: timestampFormat is an option of CSV and JSON
                      rule: '!has(self.timestampFormat) || self.type in [''CSV'', ''JSON'']'
                    - fieldPath: .binaryFormat
                      message: binaryFormat is an option of CSV and JSON
                      rule: '!has(self.binaryFormat) || self.type in [''CSV'', ''JSON'']'
                    - fieldPath: .escape
                      message: escape is an option of CSV
                      rule: '!has(self.escape) || self.type in [''CSV'']'
                    - fieldPath: .escapeUnenclosedField
                      message: escapeUnenclosedField is an option of CSV
                      rule: '!has(self.escapeUnenclosedField) || self.type in [''CSV'']'
                    - fieldPath: .trimSpace
                      message: trimSpace is an option of CSV, JSON, AVRO, ORC and PARQUET
                      rule: '!has(self.trimSpace) || self.type in [''CSV'', ''JSON'', ''AVRO'', ''ORC'', ''PARQUET'']'
                    - fieldPath: .fieldOptionallyEnclosedBy
                      message: fieldOptionallyEnclosedBy is an option of CSV
                      rule: '!has(self.fieldOptionallyEnclosedBy) || self.type in [''CSV'']'
                    - fieldPath: .nullIf
                      message: nullIf is an option of CSV, JSON, AVRO, ORC and PARQUET
                      rule: '!has(self.nullIf) || self.type in [''CSV'', ''JSON'', ''AVRO'', ''ORC'', ''PARQUET'']'
                    - fieldPath: .errorOnColumnCountMismatch
                      message: errorOnColumnCountMismatch is an option of CSV
                      rule: '!has(self.errorOnColumnCountMismatch) || self.type in [''CSV'']'
                    - fieldPath: .emptyFieldAsNull
                      message: emptyFieldAsNull is an option of CSV
                      rule: '!has(self.emptyFieldAsNull) || self.type in [''CSV'']'
                    - fieldPath: .skipByteOrderMark
                      message: skipByteOrderMark is an option of CSV, JSON and XML
                      rule: '!has(self.skipByteOrderMark) || self.type in [''CSV'', ''JSON'', ''XML'']'
                    - fieldPath: .encoding
                      message: encoding is an option of CSV
                      rule: '!has(self.encoding) || self.type in [''CSV'']'
                    - fieldPath: .enableOctal
                      message: enableOctal is an option of JSON
                      rule: '!has(self.enableOctal) || self.type in [''JSON'']'
                    - fieldPath: .allowDuplicate
                      message: allowDuplicate is an option of JSON
                      rule: '!has(self.allowDuplicate) || self.type in [''JSON'']'
                    - fieldPath: .stripOuterArray
                      message: stripOuterArray is an option of JSON
                      rule: '!has(self.stripOuterArray) || self.type in [''JSON'']'
                    - fieldPath: .stripNullValues
                      message: stripNullValues is an option of JSON
                      rule: '!has(self.stripNullValues) || self.type in [''JSON'']'
                    - fieldPath: .ignoreUtf8Errors
                      message: ignoreUtf8Errors is an option of JSON and XML
                      rule: '!has(self.ignoreUtf8Errors) || self.type in [''JSON'', ''XML'']'
                    - fieldPath: .snappyCompression
                      message: snappyCompression is an option of PARQUET
                      rule: '!has(self.snappyCompression) || self.type in [''PARQUET'']'
                    - fieldPath: .binaryAsText
                      message: binaryAsText is an option of PARQUET
                      rule: '!has(self.binaryAsText) || self.type in [''PARQUET'']'
                    - fieldPath: .useLogicalType
                      message: useLogicalType is an option of PARQUET
                      rule: '!has(self.useLogicalType) || self.type in [''PARQUET'']'
                    - fieldPath: .useVectorizedScanner
                      message: useVectorizedScanner is an option of PARQUET
                      rule: '!has(self.useVectorizedScanner) || self.type in [''PARQUET'']'
                    - fieldPath: .preserveSpace
                      message: preserveSpace is an option of XML
                      rule: '!has(self.preserveSpace) || self.type in [''XML'']'
                    - fieldPath: .stripOuterElement
                      message: stripOuterElement is an option of XML
                      rule: '!has(self.stripOuterElement) || self.type in [''XML'']'
                    - fieldPath: .disableSnowflakeData
                      message: disableSnowflakeData is an option of XML
                      rule: '!has(self.disableSnowflakeData) || self.type in [''XML'']'
                    - fieldPath: .disableAutoConvert
                      message: disableAutoConvert is an option of XML
                      rule: '!has(self.disableAutoConvert) || self.type in [''XML'']'
                    - fieldPath: .compression
                      message: compression of PARQUET is AUTO, LZO, SNAPPY or NONE; no other type takes LZO and SNAPPY, and
                        AVRO no BZ2
                      rule: '!has(self.compression) || (self.type == ''PARQUET'' ? self.compression in [''AUTO'', ''LZO'',
                        ''SNAPPY'', ''NONE''] : !(self.compression in [''LZO'', ''SNAPPY'']) && !(self.type == ''AVRO'' &&
                        self.compression == ''BZ2''))'
                    - fieldPath: .snappyCompression
                      message: set at most one of compression and snappyCompression
                      rule: '!(has(self.compression) && has(self.snappyCompression))'
                    - fieldPath: .skipHeader
                      message: 'a header is either skipped or parsed: set skipHeader to 0, or parseHeader to false'
                      rule: '!has(self.skipHeader) || self.skipHeader == 0 || !has(self.parseHeader) || !self.parseHeader'
                    - fieldPath: .ignoreUtf8Errors
                      message: 'ignoreUtf8Errors and replaceInvalidCharacters mean the same: set one of them'
                      rule: '!has(self.ignoreUtf8Errors) || !self.ignoreUtf8Errors || !has(self.replaceInvalidCharacters)
                        || !self.replaceInvalidCharacters'
                type: object
                x-kubernetes-validations:
                - message: set exactly one of formatName, formatRef and options
                  rule: '(has(self.formatName) ? 1 : 0) + (has(self.formatRef) ? 1 : 0) + (has(self.options) ? 1 : 0) == 1'
              comment:
                maxLength: 1000000
                type: string
                description: A note for people.
            required:
            - name
            type: object
            x-kubernetes-validations:
            - rule: '(has(self.databaseRef) ? 1 : 0) + (has(self.databaseName) ? 1 : 0) == 1'
              message: set exactly one of databaseRef and databaseName
            - rule: '(has(self.schemaRef) ? 1 : 0) + (has(self.schemaName) ? 1 : 0) == 1'
              message: set exactly one of schemaRef and schemaName
            - rule: has(self.useRole) == has(oldSelf.useRole)
              message: 'useRole can''t be added or removed: it is part of what the object is; make another resource, and delete
                this one when it isn''t needed'
              fieldPath: .useRole
            - rule: has(self.databaseName) == has(oldSelf.databaseName)
              message: 'databaseName can''t be added or removed: it is part of what the object is; make another resource,
                and delete this one when it isn''t needed'
              fieldPath: .databaseName
            - rule: has(self.databaseRef) == has(oldSelf.databaseRef)
              message: 'databaseRef can''t be added or removed: it is part of what the object is; make another resource, and
                delete this one when it isn''t needed'
              fieldPath: .databaseRef
            - rule: has(self.schemaName) == has(oldSelf.schemaName)
              message: 'schemaName can''t be added or removed: it is part of what the object is; make another resource, and
                delete this one when it isn''t needed'
              fieldPath: .schemaName
            - rule: has(self.schemaRef) == has(oldSelf.schemaRef)
              message: 'schemaRef can''t be added or removed: it is part of what the object is; make another resource, and
                delete this one when it isn''t needed'
              fieldPath: .schemaRef
          status:
            description: What was last seen and done.
            properties:
              observedGeneration:
                type: integer
                description: Generation of the spec that the conditions speak of.
                format: int64
              conditions:
                items:
                  description: One aspect of the state, in the form of all Kubernetes conditions.
                  properties:
                    type:
                      description: The aspect, such as Ready.
                      maxLength: 316
                      type: string
                    status:
                      description: Whether it holds.
                      enum:
                      - 'True'
                      - 'False'
                      - Unknown
                      type: string
                    reason:
                      description: Why, in one word for programs.
                      maxLength: 1024
                      type: string
                    message:
                      description: Why, and what to do next, for people.
                      maxLength: 32768
                      type: string
                    lastTransitionTime:
                      description: When status was last another one.
                      format: date-time
                      type: string
                    observedGeneration:
                      type: integer
                      description: The generation of the manifest that it speaks of.
                      format: int64
                  required:
                  - type
                  - status
                  - reason
                  - message
                  - lastTransitionTime
                  type: object
                type: array
                description: 'Ready: the object is as declared. Synced: the last reconcile did what it had to.'
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              fullyQualifiedName:
                type: string
                description: The object in SQL.
              account:
                type: string
                description: The account that it lives in, as ORGANIZATION.ACCOUNT.
              lastAppliedSpecHash:
                type: string
                description: Hash of all fields whose values were applied last.
              trackedParameters:
                type: object
                description: Fields that were sent to Snowflake, which are reset when they leave the spec. Each has a short
                  hash of the value that was applied last, which tells drift from a change of the spec; it is empty before
                  that value was seen.
                x-kubernetes-map-type: atomic
                additionalProperties:
                  type: string
              plan:
                items:
                  type: string
                type: array
                description: Statements that would be sent if the controllers didn't run in mode ReadOnly.
              showOutput:
                type: object
                description: Stable columns of the object's row in SHOW.
                x-kubernetes-map-type: atomic
                additionalProperties:
                  type: string
              parameters:
                type: object
                description: Effective values of fields that the spec leaves alone, as the last look at all of the object
                  found them.
                x-kubernetes-map-type: atomic
                additionalProperties:
                  type: string
              outputs:
                type: object
                description: What Snowflake has made for the object and others need to know, such as whom a cloud has to trust.
                x-kubernetes-map-type: atomic
                additionalProperties:
                  type: string
              lastHandledReconcileNow:
                type: string
                description: Value of the annotation freehold.dev/reconcile-now that was answered last.
            type: object
            default:
              observedGeneration: -1
