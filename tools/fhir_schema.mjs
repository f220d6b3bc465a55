// What src/host/fhir embeds of FHIR's definitions: node tools/fhir_schema.mjs FOLDER VERSIONS SCHEMA TABLES. FOLDER has
// R4's own files; VERSIONS is src/host/fhir/versions.json.
//
// TABLES is written with `patients`, where a resource of each type names patients, and `versions`, which is VERSIONS.
// `search` has a row for each search parameter: resource type, name, kind, paths, and the systems that a plain code implies.
//
// SCHEMA is written with R4's JSON schema. What is changed in it, and why:
//   - what Medplum added to R4 is not in it: resources of its own, and some members of Meta and Reference;
//   - a resource R is the member R of the root: one schema holds all of them, and a fault's path begins with its type;
//   - a resource within a resource (contained, an entry, a parameter) is any object with a resourceType: validate.cpp
//     looks at it as at the outer one. The schema's choice of 148 would try them all, at every depth;
//   - an object has to be one, and whole numbers are whole and of 32 bits: the schema says so only of strings;
//   - a primitive that may be repeated may be null, where only an extension says something of it (R4, JSON);
//   - a pattern is "lexical", with the type's name before it: validate.cpp checks it in linear time; long texts only have
//     to have something in them;
//   - an element of type canonical may have extensions, as any primitive may: the schema forgets _name for them;
//   - what people read is left out.
import { readFileSync, writeFileSync } from 'node:fs';

const [folder, versions, schemaTo, tablesTo] = process.argv.slice(2);
const parse = (path) => JSON.parse(readFileSync(path, 'utf8'));
const read = (name) => parse(`${folder}/${name}`);
const { definitions } = read('fhir.schema.json');
const profiles = read('profiles-resources.json').entry.map(({ resource }) => resource);
const types = profiles
  .filter(({ resourceType, kind, abstract }) => resourceType === 'StructureDefinition' && kind === 'resource' && !abstract)
  .map(({ type }) => type).filter((type) => type in definitions);  // not SubscriptionStatus, which is R4B's
if (types.length !== 146) throw new Error(`R4 has 146 types of resources, not ${types.length}`);
for (const name of ['project', 'author', 'account', 'compartment']) delete definitions.Meta.properties[name];
delete definitions.Reference.properties.resource;

const reference = (name) => `#/definitions/${name}`;
const named = (ref) => ref.slice(reference('').length);

const numbers = {
  '^-?([0]|([1-9][0-9]*))$': [-(2 ** 31), 2 ** 31 - 1],
  '^[0]|([1-9][0-9]*)$': [0, 2 ** 31 - 1],
  '^[1-9][0-9]*$': [1, 2 ** 31 - 1],
};
const anyText = ['^[ \\r\\n\\t\\S]+$'];
const lexical = {};
for (const [name, { type, pattern }] of Object.entries(definitions)) if (type === 'string' && pattern) lexical[pattern] = name;
lexical[definitions.uri.pattern] = 'uri';  // and not url or canonical, which are written alike
const unchecked = ['^(\\s*([0-9a-zA-Z\\+/=]){4}\\s*)+$'];  // base64, in which images come

function primitive({ type, pattern }) {
  if (type === 'number' && pattern in numbers) return { type: 'integer', minimum: numbers[pattern][0], maximum: numbers[pattern][1] };
  if (type !== 'string' || pattern === undefined || unchecked.includes(pattern)) return { type };
  return anyText.includes(pattern) ? { type, minLength: 1 } : { type, lexical: `${lexical[pattern]} ${pattern}` };
}

const orNull = {};
function nullable(items) {
  if (!items.$ref) return items;  // an enumeration
  const name = named(items.$ref);
  orNull[`${name}_or_null`] = name;
  return { $ref: reference(`${name}_or_null`) };
}

function property(schema, repeatsPrimitive) {
  if (schema.$ref) return { $ref: schema.$ref };
  if (schema.items) return { type: 'array', items: repeatsPrimitive ? nullable(schema.items) : property(schema.items) };
  if (schema.enum || schema.const !== undefined) return { ...(schema.enum ? { enum: schema.enum } : { const: schema.const }) };
  return primitive(schema);
}

// The members that may stand beside canonical ones: _profile beside profile.
function besideCanonicals(members) {
  const element = { $ref: reference('Element') }, canonical = reference('canonical');
  return Object.fromEntries(Object.entries(members).filter(([, of]) => (of.items ?? of).$ref === canonical)
    .map(([name, of]) => [`_${name}`, of.items ? { type: 'array', items: element } : element]));
}

function definition(schema) {
  if (!schema.properties) return primitive({ type: 'string', ...schema });  // xhtml has no type
  const members = { ...schema.properties, ...besideCanonicals(schema.properties) };
  const properties = {};
  for (const [name, of] of Object.entries(members)) {
    const isRepeated = `_${name}` in members || name.startsWith('_');
    properties[name] = property(of, isRepeated);
  }
  const { required } = schema;
  return { type: 'object', properties, additionalProperties: false, ...(required && { required }) };
}

const anyResource = { type: 'object', required: ['resourceType'] };
const made = {};
for (const [name, schema] of Object.entries(definitions)) made[name] = name === 'ResourceList' ? anyResource : definition(schema);
for (const [name, of] of Object.entries(orNull)) made[name] = { ...made[of], type: [made[of].type, 'null'] };

const used = {};
function use(schema) {
  const name = schema.$ref && named(schema.$ref);
  if (name && !used[name]) use(used[name] = made[name]);
  Object.values(schema.properties ?? {}).forEach(use);
  if (schema.items) use(schema.items);
}
types.forEach((type) => use({ $ref: reference(type) }));
const properties = Object.fromEntries(types.map((type) => [type, { $ref: reference(type) }]));
writeFileSync(schemaTo, JSON.stringify({ type: 'object', properties, additionalProperties: false, definitions: used }));

// A path below the resource for each element of R4's patient compartment. `about` has whom the resource is about, as R4's
// search parameter `patient` says, or else `subject`, or else all of the compartment; `beside` has the rest: who measured,
// who told, who paid.
const compartment = read('compartmentdefinition-patient.json').resource.filter(({ param }) => param);
const parameters = read('search-parameters.json').entry.map(({ resource }) => resource);
const paths = (type, code) => parameters.filter((one) => one.code === code && one.base.includes(type))
  .flatMap(({ expression }) => expression.split('|')).map((path) => path.trim().replace(/^\(|\)$|\.where\(.*$/g, ''))
  .filter((path) => path.startsWith(`${type}.`)).map((path) => path.slice(type.length + 1));
const patients = Object.fromEntries(compartment.filter(({ code }) => code !== 'Patient').map(({ code: type, param }) => {
  const all = [...new Set(param.flatMap((code) => paths(type, code)))];
  const about = [paths(type, 'patient'), paths(type, 'subject'), all].find(({ length }) => length > 0);
  if (about === undefined) throw new Error(`where does ${type} name a patient?`);
  return [type, { about: [...new Set(about)], beside: all.filter((path) => !about.includes(path)) }];
}));

const elements = new Map(profiles.flatMap(({ snapshot }) => snapshot?.element ?? []).map((one) => [one.path, one]));
const valueSets = new Map(['valuesets.json', 'v3-codesystems.json'].flatMap((name) => read(name).entry).map(({ resource }) => [resource.url, resource]));
const capital = (name) => name[0].toUpperCase() + name.slice(1);

// Returns the JSON paths of one FHIRPath alternative, with each type of a choice.
function jsonPaths(expression) {
  const path = expression.replace(/\.where\(resolve\(\) is \w+\)/, '').replace(/^\(/, '').replace(/(?: as |\.as\()(\w+)\)/, (_, type) => capital(type));
  return elements.get(`${path}[x]`)?.type.map(({ code }) => path + capital(code)) ?? [path];
}
function impliedSystems(path) {
  const { type, binding } = elements.get(path) ?? {};
  const parts = type?.[0].code === 'code' ? valueSets.get(binding?.valueSet?.split('|')[0])?.compose?.include : [];
  return (parts ?? []).flatMap(({ system }) => system ?? []);
}
// A parameter that needs more of FHIRPath, or matching by sound, is left out, and so a search by it is refused.
const search = parameters.filter(({ code, type }) => code !== 'phonetic' && type !== 'composite').flatMap(({ base, code, type, expression = '' }) => base.flatMap((of) => {
  const all = expression.split('|').flatMap((one) => jsonPaths(one.trim())).filter((path) => path.startsWith(`${of}.`));
  const isPlain = all.length > 0 && all.every((path) => /^[\w.]+$/.test(path));
  return isPlain ? [[of, code, type, all.map((path) => path.slice(of.length + 1)), all.flatMap(impliedSystems)]] : [];
}));
writeFileSync(tablesTo, JSON.stringify({ patients, search, versions: parse(versions) }));
