# Generated from the kind declarations by `make generate`. Do not edit.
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
      jsonPath: .status.providerConfig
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
        description: 'A Snowflake internal stage: a location for files in Snowflake-managed storage.'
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
            description: 'A Snowflake internal stage: a location for files in Snowflake-managed storage.'
            properties:
              providerRef:
                description: ProviderConfig that supplies the account and credentials. Defaults to the one in the annotation
                  freehold.dev/default-provider of the Namespace, or else to the one named default.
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
                    description: Namespace of the ProviderConfig, which must allow the namespace of this resource. Defaults
                      to the namespace of this resource.
                type: object
              useRole:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: Role that owns and manages the object. Must be allowed by the ProviderConfig. Defaults to the
                  ProviderConfig's role. Changing it does not transfer the ownership of an existing object.
              deletionPolicy:
                enum:
                - Delete
                - Orphan
                type: string
                description: Whether the object is dropped, or the grant or attachment removed, when the resource is deleted.
                  Delete removes it and Orphan keeps it. An adopted object that holds data is dropped only if Delete is set
                  here. Defaults to the ProviderConfig's deletion.default, or else to the default of the kind. The default
                  of this kind is Orphan.
              paused:
                description: If true, no statements are sent to Snowflake, including DROP. Permissions are still checked,
                  and a grant is still revoked if the owner of its object or grantee withdraws consent.
                type: boolean
                default: false
              managementPolicies:
                description: Policies for adoption, drift, observation and updates.
                properties:
                  adoptionPolicy:
                    enum:
                    - adopt
                    - fail-if-exists
                    type: string
                    description: Action to take if the object already exists and this resource has not owned one yet. adopt
                      takes ownership. fail-if-exists leaves it unchanged and reports an error. Defaults to fail-if-exists,
                      except that an existing grant is adopted if the namespace may adopt, or owns the granted role or object.
                      An adopted grant is revoked on removal.
                  assumeApplied:
                    description: If true, values that Snowflake does not return, such as secrets, are not sent when the object
                      is adopted. They are sent when they change.
                    type: boolean
                    default: false
                  driftPolicy:
                    description: Action to take if the object was changed outside Freehold. keep-lockouts reverts the change,
                      but only reports a lock-out, such as a disabled user, a removed key or a revoked role. It also keeps
                      another key or policy body, and the resource is then not Ready. correct reverts those too. detect-only
                      reports all changes and reverts none.
                    enum:
                    - keep-lockouts
                    - correct
                    - detect-only
                    type: string
                    default: keep-lockouts
                  missingPolicy:
                    enum:
                    - Stop
                    - Recreate
                    type: string
                    description: Action to take if the object no longer exists. Stop reports an error. Recreate creates a
                      new, empty object. Defaults to Stop if the object holds data or driftPolicy is detect-only, and to Recreate
                      otherwise.
                  replacedPolicy:
                    enum:
                    - Stop
                    - Follow
                    type: string
                    description: Action to take if another object takes the name, as in a swap. Stop reports an error. Follow
                      adopts it, and is not allowed for database roles. Defaults to the policy of the containing object in
                      the same namespace, or to Stop.
                  observeOnly:
                    description: If true, the object is only observed. It is never claimed, created, altered or dropped.
                    type: boolean
                    default: false
                  createOrAlter:
                    type: boolean
                    description: If true, updates use a single CREATE OR ALTER instead of ALTER, provided that the account
                      supports it and no setting omitted from the spec would be lost. Defaults to false.
                type: object
                default:
                  assumeApplied: false
                  driftPolicy: keep-lockouts
                  observeOnly: false
              access:
                items:
                  description: Allows other namespaces to do something with an object.
                  properties:
                    namespaces:
                      items:
                        maxLength: 63
                        pattern: ^[a-z0-9*][-a-z0-9*]*$
                        type: string
                      maxItems: 100
                      minItems: 1
                      type: array
                      description: Names of the namespaces. In a name, * matches any characters.
                    namespaceSelector:
                      description: Selects additional namespaces by their labels.
                      properties:
                        matchLabels:
                          maxProperties: 10
                          type: object
                          description: Labels that must match exactly.
                          additionalProperties:
                            maxLength: 63
                            type: string
                        matchExpressions:
                          items:
                            description: A label selector requirement.
                            properties:
                              key:
                                description: Label key that the requirement applies to.
                                maxLength: 317
                                type: string
                              operator:
                                description: Relationship of the key to the values.
                                enum:
                                - In
                                - NotIn
                                - Exists
                                - DoesNotExist
                                type: string
                              values:
                                items:
                                  maxLength: 63
                                  type: string
                                maxItems: 100
                                type: array
                                description: Values for the In and NotIn operators.
                            required:
                            - key
                            - operator
                            type: object
                          maxItems: 10
                          type: array
                          description: Label requirements. All of them must be met.
                      type: object
                    verbs:
                      description: Allowed actions. createIn creates objects in a database or schema. grantOn grants privileges
                        on the object, or grants the role. grantTo makes it a grantee. attachTo adds a policy, tag, key or
                        child task to it. use names it in another object. observe reads it with an observe-only resource.
                      items:
                        enum:
                        - createIn
                        - grantOn
                        - grantTo
                        - attachTo
                        - use
                        - observe
                        type: string
                      maxItems: 6
                      minItems: 1
                      type: array
                  required:
                  - verbs
                  type: object
                  x-kubernetes-validations:
                  - message: namespaces or namespaceSelector must be set
                    rule: has(self.namespaces) || has(self.namespaceSelector)
                maxItems: 20
                type: array
                description: Allows other namespaces to use this object, and the objects in it that set no access of their
                  own. If unset, the access of its schema or database applies. If none of them sets it, other namespaces are
                  denied.
              databaseName:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: Name of the database in Snowflake. Case-sensitive. Dots and quotes are treated as part of the
                  name. Once the object exists, an edit must resolve to the same object.
              databaseRef:
                description: Reference to the Database that contains the object. Mutually exclusive with databaseName. Once
                  the object exists, an edit must resolve to the same object.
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
                    description: Namespace of the resource. Defaults to the namespace of the referring resource.
                required:
                - name
                type: object
              schemaName:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: Name of the schema in Snowflake. Case-sensitive. Once the object exists, an edit must resolve
                  to the same object.
              schemaRef:
                description: Reference to the Schema that contains the object. Mutually exclusive with schemaName. It implies
                  the database, so databaseName and databaseRef are optional. Once the object exists, an edit must resolve
                  to the same object.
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
                    description: Namespace of the resource. Defaults to the namespace of the referring resource.
                required:
                - name
                type: object
              name:
                description: Name of the object in Snowflake. Case-sensitive. To rename the object, change this field and
                  set previousName to the old name.
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
              previousName:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: Name that the object has now, if name was changed. The object is renamed, and its contents and
                  grants follow. Case-sensitive. It has no effect after the rename.
              encryption:
                description: Encryption of the files. Cannot be changed in place, and recreating the stage loses its files.
                  Some changes require the freehold.dev/confirm annotation, and drop and recreate the object.
                properties:
                  type:
                    description: Type of encryption. SNOWFLAKE_FULL, the default, is client-side and server-side. SNOWFLAKE_SSE
                      is server-side only and is required to read files through pre-signed URLs. Changing it requires the
                      freehold.dev/confirm annotation, and drops and recreates the object.
                    enum:
                    - SNOWFLAKE_FULL
                    - SNOWFLAKE_SSE
                    type: string
                required:
                - type
                type: object
              directory:
                description: Directory table, which lists the files on the stage.
                properties:
                  enable:
                    description: Enables the directory table. Streams on the stage fail without it.
                    type: boolean
                  refreshOnCreate:
                    type: boolean
                    description: Refreshes the directory table when the stage is created. Snowflake used to accept this option
                      and may now reject it.
                  autoRefresh:
                    type: boolean
                    description: Refreshes the directory table when files change.
                required:
                - enable
                type: object
                x-kubernetes-validations:
                - fieldPath: .enable
                  message: enable must be true to set any of autoRefresh, refreshOnCreate
                  rule: self.enable || (!has(self.autoRefresh) && !has(self.refreshOnCreate))
              fileFormat:
                description: File format of the staged files.
                properties:
                  formatName:
                    maxLength: 1024
                    minLength: 1
                    type: string
                    description: Fully qualified name of a file format, as DATABASE.SCHEMA.NAME. Case-sensitive.
                  formatRef:
                    description: Reference to a FileFormat resource. Alternative to formatName.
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
                        description: Namespace of the resource. Defaults to the namespace of the referring resource.
                    required:
                    - name
                    type: object
                  options:
                    description: Inline file format for this stage only. Omitted options have their default values.
                    properties:
                      type:
                        description: Type of the files. Changing it requires the freehold.dev/confirm annotation, and drops
                          and recreates the object.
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
                        description: Compression algorithm. AUTO detects it from the file, and means SNAPPY for PARQUET.
                      recordDelimiter:
                        maxLength: 256
                        minLength: 1
                        type: string
                        description: 'Record delimiter: literal characters, escape sequences (\n), hex (\xC2\xA2) or octal
                          values, or NONE.'
                      fieldDelimiter:
                        maxLength: 256
                        minLength: 1
                        type: string
                        description: Field delimiter, in the same syntax as recordDelimiter.
                      multiLine:
                        type: boolean
                        description: Allows a record to span multiple lines.
                      fileExtension:
                        maxLength: 256
                        type: string
                        description: Extension of unloaded files. By default, it is derived from the type and compression.
                      parseHeader:
                        type: boolean
                        description: Reads column names from the first row.
                      skipHeader:
                        minimum: 0
                        type: integer
                        description: Number of lines to skip at the start of a file.
                        format: int64
                      skipBlankLines:
                        type: boolean
                        description: Skips blank lines. Otherwise they cause an error.
                      dateFormat:
                        maxLength: 256
                        minLength: 1
                        type: string
                        description: Format of date values, or AUTO.
                      timeFormat:
                        maxLength: 256
                        minLength: 1
                        type: string
                        description: Format of time values, or AUTO.
                      timestampFormat:
                        maxLength: 256
                        minLength: 1
                        type: string
                        description: Format of timestamp values, or AUTO.
                      binaryFormat:
                        enum:
                        - HEX
                        - BASE64
                        - UTF8
                        type: string
                        description: Encoding of binary values.
                      escape:
                        maxLength: 16
                        minLength: 1
                        type: string
                        description: Escape character for all fields, or NONE.
                      escapeUnenclosedField:
                        maxLength: 16
                        minLength: 1
                        type: string
                        description: Escape character for unenclosed fields, or NONE. Defaults to a backslash.
                      trimSpace:
                        type: boolean
                        description: Removes leading and trailing whitespace from values.
                      fieldOptionallyEnclosedBy:
                        maxLength: 16
                        minLength: 1
                        type: string
                        description: 'Character that encloses strings: a single quote, a double quote, or NONE.'
                      nullIf:
                        items:
                          maxLength: 1024
                          type: string
                        maxItems: 100
                        type: array
                        description: Strings that represent NULL, exactly as they appear in the file. Defaults to \N for CSV
                          and to an empty list for other types.
                      errorOnColumnCountMismatch:
                        type: boolean
                        description: Raises an error if the number of fields differs from the number of table columns.
                      replaceInvalidCharacters:
                        type: boolean
                        description: Replaces invalid UTF-8 characters.
                      emptyFieldAsNull:
                        type: boolean
                        description: Loads empty fields as NULL.
                      skipByteOrderMark:
                        type: boolean
                        description: Skips a byte order mark.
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
                        description: Enables parsing of octal numbers.
                      allowDuplicate:
                        type: boolean
                        description: Allows duplicate field names in an object. The last value is kept.
                      stripOuterArray:
                        type: boolean
                        description: Removes the outer array, so that each element becomes a record.
                      stripNullValues:
                        type: boolean
                        description: Removes object fields and array elements that are null.
                      ignoreUtf8Errors:
                        type: boolean
                        description: Replaces invalid UTF-8 characters. Legacy name of replaceInvalidCharacters.
                      snappyCompression:
                        type: boolean
                        description: Compresses unloaded files with Snappy. Snowflake does not report this option.
                      binaryAsText:
                        type: boolean
                        description: Reads columns without a logical type as UTF-8 text.
                      useLogicalType:
                        type: boolean
                        description: Uses the logical types in the files.
                      useVectorizedScanner:
                        type: boolean
                        description: Uses the faster vectorized scanner.
                      preserveSpace:
                        type: boolean
                        description: Preserves leading and trailing whitespace in element content.
                      stripOuterElement:
                        type: boolean
                        description: Removes the outer element, so that each child element becomes a record.
                      disableSnowflakeData:
                        type: boolean
                        description: Disables recognition of Snowflake semi-structured data tags.
                      disableAutoConvert:
                        type: boolean
                        description: Keeps numbers and Booleans as strings instead of converting them.
                    required:
                    - type
                    type: object
                    x-kubernetes-validations:
                    - fieldPath: .compression
                      message: compression requires type CSV, JSON, AVRO, PARQUET or XML
                      rule: '!has(self.compression) || self.type in [''CSV'', ''JSON'', ''AVRO'', ''PARQUET'', ''XML'']'
                    - fieldPath: .recordDelimiter
                      message: recordDelimiter requires type CSV
                      rule: '!has(self.recordDelimiter) || self.type in [''CSV'']'
                    - fieldPath: .fieldDelimiter
                      message: fieldDelimiter requires type CSV
                      rule: '!has(self.fieldDelimiter) || self.type in [''CSV'']'
                    - fieldPath: .multiLine
                      message: multiLine requires type CSV or JSON
                      rule: '!has(self.multiLine) || self.type in [''CSV'', ''JSON'']'
                    - fieldPath: .fileExtension
                      message: fileExtension requires type CSV or JSON
                      rule: '!has(self.fileExtension) || self.type in [''CSV'', ''JSON'']'
                    - fieldPath: .parseHeader
                      message: parseHeader requires type CSV
                      rule: '!has(self.parseHeader) || self.type in [''CSV'']'
                    - fieldPath: .skipHeader
                      message: skipHeader requires type CSV
                      rule: '!has(self.skipHeader) || self.type in [''CSV'']'
                    - fieldPath: .skipBlankLines
                      message: skipBlankLines requires type CSV
                      rule: '!has(self.skipBlankLines) || self.type in [''CSV'']'
                    - fieldPath: .dateFormat
                      message: dateFormat requires type CSV or JSON
                      rule: '!has(self.dateFormat) || self.type in [''CSV'', ''JSON'']'
                    - fieldPath: .timeFormat
                      message: timeFormat requires type CSV or JSON
                      rule: '!has(self.timeFormat) || self.type in [''CSV'', ''JSON'']'
                    - fieldPath: .timestampFormat
                      message: timestampFormat requires type CSV or JSON
                      rule: '!has(self.timestampFormat) || self.type in [''CSV'', ''JSON'']'
                    - fieldPath: .binaryFormat
                      message: binaryFormat requires type CSV or JSON
                      rule: '!has(self.binaryFormat) || self.type in [''CSV'', ''JSON'']'
                    - fieldPath: .escape
                      message: escape requires type CSV
                      rule: '!has(self.escape) || self.type in [''CSV'']'
                    - fieldPath: .escapeUnenclosedField
                      message: escapeUnenclosedField requires type CSV
                      rule: '!has(self.escapeUnenclosedField) || self.type in [''CSV'']'
                    - fieldPath: .trimSpace
                      message: trimSpace requires type CSV, JSON, AVRO, ORC or PARQUET
                      rule: '!has(self.trimSpace) || self.type in [''CSV'', ''JSON'', ''AVRO'', ''ORC'', ''PARQUET'']'
                    - fieldPath: .fieldOptionallyEnclosedBy
                      message: fieldOptionallyEnclosedBy requires type CSV
                      rule: '!has(self.fieldOptionallyEnclosedBy) || self.type in [''CSV'']'
                    - fieldPath: .nullIf
                      message: nullIf requires type CSV, JSON, AVRO, ORC or PARQUET
                      rule: '!has(self.nullIf) || self.type in [''CSV'', ''JSON'', ''AVRO'', ''ORC'', ''PARQUET'']'
                    - fieldPath: .errorOnColumnCountMismatch
                      message: errorOnColumnCountMismatch requires type CSV
                      rule: '!has(self.errorOnColumnCountMismatch) || self.type in [''CSV'']'
                    - fieldPath: .emptyFieldAsNull
                      message: emptyFieldAsNull requires type CSV
                      rule: '!has(self.emptyFieldAsNull) || self.type in [''CSV'']'
                    - fieldPath: .skipByteOrderMark
                      message: skipByteOrderMark requires type CSV, JSON or XML
                      rule: '!has(self.skipByteOrderMark) || self.type in [''CSV'', ''JSON'', ''XML'']'
                    - fieldPath: .encoding
                      message: encoding requires type CSV
                      rule: '!has(self.encoding) || self.type in [''CSV'']'
                    - fieldPath: .enableOctal
                      message: enableOctal requires type JSON
                      rule: '!has(self.enableOctal) || self.type in [''JSON'']'
                    - fieldPath: .allowDuplicate
                      message: allowDuplicate requires type JSON
                      rule: '!has(self.allowDuplicate) || self.type in [''JSON'']'
                    - fieldPath: .stripOuterArray
                      message: stripOuterArray requires type JSON
                      rule: '!has(self.stripOuterArray) || self.type in [''JSON'']'
                    - fieldPath: .stripNullValues
                      message: stripNullValues requires type JSON
                      rule: '!has(self.stripNullValues) || self.type in [''JSON'']'
                    - fieldPath: .ignoreUtf8Errors
                      message: ignoreUtf8Errors requires type JSON or XML
                      rule: '!has(self.ignoreUtf8Errors) || self.type in [''JSON'', ''XML'']'
                    - fieldPath: .snappyCompression
                      message: snappyCompression requires type PARQUET
                      rule: '!has(self.snappyCompression) || self.type in [''PARQUET'']'
                    - fieldPath: .binaryAsText
                      message: binaryAsText requires type PARQUET
                      rule: '!has(self.binaryAsText) || self.type in [''PARQUET'']'
                    - fieldPath: .useLogicalType
                      message: useLogicalType requires type PARQUET
                      rule: '!has(self.useLogicalType) || self.type in [''PARQUET'']'
                    - fieldPath: .useVectorizedScanner
                      message: useVectorizedScanner requires type PARQUET
                      rule: '!has(self.useVectorizedScanner) || self.type in [''PARQUET'']'
                    - fieldPath: .preserveSpace
                      message: preserveSpace requires type XML
                      rule: '!has(self.preserveSpace) || self.type in [''XML'']'
                    - fieldPath: .stripOuterElement
                      message: stripOuterElement requires type XML
                      rule: '!has(self.stripOuterElement) || self.type in [''XML'']'
                    - fieldPath: .disableSnowflakeData
                      message: disableSnowflakeData requires type XML
                      rule: '!has(self.disableSnowflakeData) || self.type in [''XML'']'
                    - fieldPath: .disableAutoConvert
                      message: disableAutoConvert requires type XML
                      rule: '!has(self.disableAutoConvert) || self.type in [''XML'']'
                    - fieldPath: .compression
                      message: PARQUET supports only AUTO, LZO, SNAPPY and NONE; LZO and SNAPPY require PARQUET; AVRO does
                        not support BZ2
                      rule: '!has(self.compression) || (self.type == ''PARQUET'' ? self.compression in [''AUTO'', ''LZO'',
                        ''SNAPPY'', ''NONE''] : !(self.compression in [''LZO'', ''SNAPPY'']) && !(self.type == ''AVRO'' &&
                        self.compression == ''BZ2''))'
                    - fieldPath: .snappyCompression
                      message: at most one of compression and snappyCompression may be set
                      rule: '!(has(self.compression) && has(self.snappyCompression))'
                    - fieldPath: .skipHeader
                      message: skipHeader must be 0 when parseHeader is true
                      rule: '!has(self.skipHeader) || self.skipHeader == 0 || !has(self.parseHeader) || !self.parseHeader'
                    - fieldPath: .ignoreUtf8Errors
                      message: ignoreUtf8Errors and replaceInvalidCharacters are equivalent; set only one of them
                      rule: '!has(self.ignoreUtf8Errors) || !self.ignoreUtf8Errors || !has(self.replaceInvalidCharacters)
                        || !self.replaceInvalidCharacters'
                type: object
                x-kubernetes-validations:
                - message: exactly one of formatName, formatRef and options must be set
                  rule: '(has(self.formatName) ? 1 : 0) + (has(self.formatRef) ? 1 : 0) + (has(self.options) ? 1 : 0) == 1'
              comment:
                maxLength: 1000000
                type: string
                description: Comment on the stage.
            required:
            - name
            type: object
            x-kubernetes-validations:
            - rule: '(has(self.databaseRef) ? 1 : 0) + (has(self.databaseName) ? 1 : 0) <= 1'
              message: at most one of databaseRef and databaseName may be set
            - rule: '(has(self.schemaRef) ? 1 : 0) + (has(self.schemaName) ? 1 : 0) == 1'
              message: exactly one of schemaRef and schemaName must be set
            - rule: (!has(self.schemaName)) || (has(self.databaseRef) || has(self.databaseName))
              message: schemaName requires databaseRef or databaseName
              fieldPath: .schemaName
          status:
            description: Most recently observed state of the object.
            properties:
              observedGeneration:
                type: integer
                description: The metadata.generation that the conditions are based on.
                format: int64
              conditions:
                items:
                  description: A standard Kubernetes condition that describes one aspect of the resource's state.
                  properties:
                    type:
                      description: Type of the condition, such as Ready.
                      maxLength: 316
                      type: string
                    status:
                      description: 'Status of the condition: True, False or Unknown.'
                      enum:
                      - 'True'
                      - 'False'
                      - Unknown
                      type: string
                    reason:
                      description: Machine-readable reason for the last transition.
                      maxLength: 1024
                      type: string
                    message:
                      description: Human-readable details, including any action to take.
                      maxLength: 32768
                      type: string
                    lastTransitionTime:
                      description: Time at which the status of the condition last changed.
                      format: date-time
                      type: string
                    observedGeneration:
                      type: integer
                      description: The metadata.generation that the condition is based on.
                      format: int64
                  required:
                  - type
                  - status
                  - reason
                  - message
                  - lastTransitionTime
                  type: object
                type: array
                description: Conditions of the resource. Ready means that the object matches the spec. Synced means that the
                  last reconcile succeeded.
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              waitingFor:
                description: The resource or Snowflake object that this resource waits for. It is removed when the wait ends.
                properties:
                  kind:
                    description: Kind of the resource, or the kind that manages the Snowflake object, or else the SQL type
                      of that object.
                    type: string
                  namespace:
                    type: string
                    description: Namespace of the resource. Not set for a cluster-scoped resource or a Snowflake object.
                  name:
                    type: string
                    description: Name of the resource. Not set for a Snowflake object.
                  objectName:
                    type: string
                    description: Fully-qualified name of a Snowflake object.
                  reason:
                    type: string
                    description: NotFound, ReferenceCycle, or the reason of that resource's Ready condition, if it is known.
                required:
                - kind
                type: object
                x-kubernetes-map-type: atomic
              remedy:
                type: string
                description: The action that resolves the current problem. The message of the condition ends with it. It may
                  be absent even if that message names an action.
              offeredTokens:
                items:
                  type: string
                type: array
                description: The values for the annotation freehold.dev/confirm that the conditions offer. Read there what
                  each confirms.
              lastHandledReconcileNow:
                type: string
                description: Last value of the freehold.dev/reconcile-now annotation whose reconcile has succeeded or failed.
              pausedSince:
                format: date-time
                type: string
                description: Time at which the controller first saw that spec.paused is true.
              readySpecHash:
                type: string
                description: Hash of the spec that was last applied, apart from spec.paused. A paused resource is Ready only
                  for that spec.
              notices:
                items:
                  description: A fact about the resource that does not affect its readiness.
                  properties:
                    reason:
                      description: Machine-readable reason. A resource has at most one notice for each reason.
                      type: string
                    message:
                      description: Human-readable details.
                      type: string
                  required:
                  - reason
                  - message
                  type: object
                type: array
                description: Facts that do not affect the readiness of the resource. The Notice condition repeats them.
              lockouts:
                items:
                  type: string
                type: array
                description: First 20 lock-outs that were made outside Freehold and are not reverted, each as a field or a
                  short phrase. The DriftDetected condition has the details.
              fullyQualifiedName:
                type: string
                description: Fully qualified name of the object, as used in SQL.
              providerConfig:
                type: string
                description: Name of the ProviderConfig in use.
              account:
                type: string
                description: Account that contains the object, as ORGANIZATION.ACCOUNT.
              lastAppliedSpecHash:
                type: string
                description: Hash of the field values that were last applied.
              trackedParameters:
                type: object
                description: Fields that were sent to Snowflake and are reset when they are removed from the spec. Each maps
                  to a short hash of its last applied value, which distinguishes drift from a spec change. The hash is empty
                  until that value has been observed.
                x-kubernetes-map-type: atomic
                additionalProperties:
                  type: string
              showOutput:
                type: object
                description: Known, stable columns of the object's row in the SHOW output.
                x-kubernetes-map-type: atomic
                additionalProperties:
                  type: string
              parameters:
                type: object
                description: Effective values of fields that the spec does not set, as of the last full observation.
                x-kubernetes-map-type: atomic
                additionalProperties:
                  type: string
              previousKeyExpiresAt:
                format: date-time
                type: string
                description: Time at which the previous public key of a User is removed. Unset if no previous key is kept.
              unobservableFields:
                items:
                  type: string
                type: array
                description: Fields of the spec that Snowflake did not return in a recognized form, as of the last full observation.
                  Drift in them is not detected.
              unknownProperties:
                items:
                  type: string
                type: array
                description: Properties that have a value in Snowflake and that no field manages, as of the last full observation.
                  A statement that could reset them needs a confirmation.
              outputs:
                type: object
                description: Values that Snowflake generated for the object and that other systems need, such as the identity
                  that a cloud provider must trust.
                x-kubernetes-map-type: atomic
                additionalProperties:
                  type: string
              fromOtherNamespaces:
                items:
                  type: string
                type: array
                description: First 20 grants, attachments and objects that other namespaces have put on the object, as of
                  the last resync.
              inputs:
                description: Inputs of a successful reconcile. They are updated with other status fields, or once after a
                  restart.
                properties:
                  hash:
                    description: Hash of the resource, its claims, its dependencies, its row in the SHOW output and the Freehold
                      release.
                    type: string
                  dependencies:
                    description: Kubernetes objects that the reconcile read, as kind/namespace/name or kind/name.
                    items:
                      type: string
                    type: array
                  listings:
                    type: object
                    description: Hashes of a table's columns and keys. A change to one of them triggers a full observation.
                    x-kubernetes-map-type: atomic
                    additionalProperties:
                      type: string
                required:
                - hash
                - dependencies
                type: object
              warehouseInputs:
                type: string
                description: Hash of the inputs of the last reconcile that needed a warehouse. While they are unchanged, its
                  queries are repeated only at each deepResyncInterval.
            type: object
            default:
              observedGeneration: -1
