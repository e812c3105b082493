# What Freehold sends for a TableConstraint.
- case: a primary key that is relied on
  spec: {name: PK_T, type: PRIMARY KEY, tableName: '"DB"."SC"."T"', columns: [ID], properties: {rely: true}}
  create: ALTER TABLE "DB"."SC"."T" ADD CONSTRAINT "PK_T" PRIMARY KEY ("ID") RELY
  drop: ALTER TABLE "DB"."SC"."T" DROP CONSTRAINT "PK_T" RESTRICT
- case: a foreign key
  spec: {name: FK_O, type: FOREIGN KEY, tableName: '"DB"."SC"."O"', columns: [T_ID], foreignKeyProperties: {referencesTableName: '"DB"."SC"."T"', referencesColumns: [ID], onDelete: SET NULL}}
  create: ALTER TABLE "DB"."SC"."O" ADD CONSTRAINT "FK_O" FOREIGN KEY ("T_ID") REFERENCES "DB"."SC"."T" ("ID") ON DELETE SET NULL
  drop: ALTER TABLE "DB"."SC"."O" DROP CONSTRAINT "FK_O" RESTRICT
- case: a foreign key with all its words
  spec: {name: F, type: FOREIGN KEY, tableName: DB.SC.O, columns: [A, b], foreignKeyProperties: {referencesTableName: DB.SC.T, referencesColumns: [C, D], match: SIMPLE, onUpdate: CASCADE, onDelete: NO ACTION}, properties: {deferrable: true, initially: IMMEDIATE, rely: false}, comment: it's}
  create: ALTER TABLE "DB"."SC"."O" ADD CONSTRAINT "F" FOREIGN KEY ("A", "b") REFERENCES "DB"."SC"."T" ("C", "D") MATCH SIMPLE ON UPDATE CASCADE ON DELETE NO ACTION DEFERRABLE INITIALLY IMMEDIATE NORELY COMMENT 'it''s'
- case: a unique key with what is so anyway
  spec: {name: 'u"k', type: UNIQUE, tableName: db.sc.t, columns: [A, B], properties: {enforced: false, enable: false, validate: false}}
  create: ALTER TABLE "DB"."SC"."T" ADD CONSTRAINT "u""k" UNIQUE ("A", "B") NOT ENFORCED DISABLE NOVALIDATE
- case: as declared
  spec: {name: PK_T, type: PRIMARY KEY, tableName: DB.SC.T, columns: [ID], properties: {rely: true}}
  tracked: [columns, properties, properties.rely]
  show: {constraint_name: PK_T, columns: '["ID"]', rely: 'true', comment: null}
  update: []
- case: no longer relied on
  spec: {name: PK_T, type: PRIMARY KEY, tableName: DB.SC.T, columns: [ID], properties: {rely: false}}
  tracked: [columns, properties, properties.rely]
  show: {constraint_name: PK_T, columns: '["ID"]', rely: 'true', comment: null}
  update: [ALTER TABLE "DB"."SC"."T" ALTER CONSTRAINT "PK_T" NORELY]
- case: relied on from now on
  spec: {name: PK_T, type: PRIMARY KEY, tableName: DB.SC.T, columns: [ID], properties: {rely: true}}
  tracked: [columns]
  show: {constraint_name: PK_T, columns: '["ID"]', rely: 'false', comment: null}
  update: [ALTER TABLE "DB"."SC"."T" ALTER CONSTRAINT "PK_T" RELY]
- case: rely leaves the properties
  spec: {name: PK_T, type: PRIMARY KEY, tableName: DB.SC.T, columns: [ID], properties: {enforced: false}}
  tracked: [columns, properties, properties.rely]
  show: {constraint_name: PK_T, columns: '["ID"]', rely: 'true', comment: null}
  update: [ALTER TABLE "DB"."SC"."T" ALTER CONSTRAINT "PK_T" NORELY]
- case: the properties leave the spec
  spec: {name: PK_T, type: PRIMARY KEY, tableName: DB.SC.T, columns: [ID]}
  tracked: [columns, properties, properties.rely]
  show: {constraint_name: PK_T, columns: '["ID"]', rely: 'true', comment: null}
  update: [ALTER TABLE "DB"."SC"."T" ALTER CONSTRAINT "PK_T" NORELY]
- case: what nobody declared stays
  spec: {name: PK_T, type: PRIMARY KEY, tableName: DB.SC.T, columns: [ID], properties: {enforced: false}}
  tracked: [columns, properties]
  show: {constraint_name: PK_T, columns: '["ID"]', rely: 'true', comment: c}
  update: []
- case: a foreign key as declared, without the words for what is so anyway
  spec: {name: F, type: FOREIGN KEY, tableName: DB.SC.O, columns: [A], foreignKeyProperties: {referencesTableName: db.sc.t, referencesColumns: [C], match: FULL}}
  tracked: [columns, foreignKeyProperties]
  show: {fk_name: F, columns: '["A"]', referenced: '["C"]', pk_database_name: DB, pk_schema_name: SC, pk_table_name: T, update_rule: NO ACTION, delete_rule: NO ACTION, rely: 'false', comment: null}
  update: []
- case: a foreign key to another table is another key
  spec: {name: F, type: FOREIGN KEY, tableName: DB.SC.O, columns: [A], foreignKeyProperties: {referencesTableName: DB.SC.U, referencesColumns: [C]}}
  tracked: [columns, foreignKeyProperties]
  show: {fk_name: F, columns: '["A"]', referenced: '["C"]', pk_database_name: DB, pk_schema_name: SC, pk_table_name: T, update_rule: NO ACTION, delete_rule: NO ACTION, rely: 'false', comment: null}
  recreate: [foreignKeyProperties]
- case: the order of columns counts
  spec: {name: PK_T, type: PRIMARY KEY, tableName: DB.SC.T, columns: [B, A]}
  tracked: [columns]
  show: {constraint_name: PK_T, columns: '["A","B"]', rely: 'false', comment: null}
  recreate: [columns]
- case: another comment needs another constraint
  old: {name: PK_T, type: PRIMARY KEY, tableName: DB.SC.T, columns: [A], comment: a}
  spec: {name: PK_T, type: PRIMARY KEY, tableName: DB.SC.T, columns: [A], comment: b, properties: {rely: true}}
  recreate: [comment]
- case: a comment that leaves the spec stays
  spec: {name: PK_T, type: PRIMARY KEY, tableName: DB.SC.T, columns: [A]}
  tracked: [columns, comment]
  show: {constraint_name: PK_T, columns: '["A"]', rely: 'false', comment: a}
  update: []
