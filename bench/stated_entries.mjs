// Finds the allergies, medicines, numeric results and vaccinations that a file of CDA, HL7 v2 or FHIR states, without any of
// the product's code. Entries that name nothing, are negated or withdrawn, or are about a relative do not count.

const entities = { amp: "&", lt: "<", gt: ">", quot: '"', apos: "'" };
const unescaped = (text) =>
  text.replace(/&(#?\w+);/g, (all, name) =>
    name[0] === "#" ? String.fromCodePoint(Number(`0${name.slice(1)}`)) : (entities[name] ?? all),
  );

function xmlTree(text) {
  const open = [{ tag: "", at: {}, children: [] }];
  const tags = /<(\/?)(?:[\w-]+:)?([\w-]+)((?:\s+[\w:.-]+\s*=\s*(?:"[^"]*"|'[^']*'))*)\s*(\/?)>([^<]*)/g;
  for (const [, closes, tag, attributes, isEmpty, words] of text.replace(/<!--.*?-->/gs, "").matchAll(tags)) {
    if (closes) {
      if (open.length > 1) open.pop();
      continue;
    }
    const pairs = [...attributes.matchAll(/([\w:]+)\s*=\s*(["'])(.*?)\2/gs)].map((one) => [one[1], unescaped(one[3])]);
    const node = { tag, at: Object.fromEntries(pairs), children: [], words: unescaped(words).trim() };
    open.at(-1).children.push(node);
    if (!isEmpty) open.push(node);
  }
  return open[0];
}

const child = (node, ...path) => path.reduce((at, tag) => at?.children.find((one) => one.tag === tag), node);
const isNumber = (text) => /^[-+]?(\d+\.?\d*|\.\d+)$/.test(text ?? "");

function named(thing) {
  const code = child(thing, "code");
  const all = code ? [code, ...code.children] : [];
  return {
    codes: all.map((one) => one.at.code),
    names: [...all.flatMap((one) => [one.at.displayName, one.words]), child(thing, "name")?.words],
  };
}

function* cdaEntries(node, outer) {
  const code = child(node, "code")?.at.code;
  const section = node.tag === "section" ? (code ?? outer) : outer;
  if (
    section === "10157-6" ||
    child(node, "subject") ||
    node.at.negationInd === "true" ||
    child(node, "statusCode")?.at.code === "nullified"
  )
    return;
  if (node.tag === "substanceAdministration") {
    const product = child(node, "consumable", "manufacturedProduct")?.children.find((one) => one.tag.startsWith("manufactured"));
    const isVaccine = section === "11369-6" || /IMMUNIZ/.test(code) || child(product, "code")?.at.codeSystem?.endsWith(".12.292");
    const otherwise = section === "44939-7" ? "allergies" : "medicines"; // the section of adverse reactions
    yield { kind: isVaccine ? "vaccinations" : otherwise, ...named(product) };
  }
  if (node.tag === "participant" && section === "48765-2")
    yield { kind: "allergies", ...named(child(node, "participantRole", "playingEntity")) };
  const value = node.tag === "observation" && node.at.moodCode === "EVN" ? child(node, "value") : undefined;
  const isAgeAtOnset = code === "445518008" || code === "397659008";
  if (value?.at["xsi:type"] === "PQ" && isNumber(value.at.value) && !isAgeAtOnset)
    yield { kind: "results", ...named(node), value: value.at.value };
  for (const one of node.children) yield* cdaEntries(one, section);
}

function* messageEntries(text) {
  for (const fields of text.split(/[\r\n]+/).map((line) => line.split("|"))) {
    const coded = (number) => {
      const [code, name] = (fields[number] ?? "").split("~")[0].replaceAll("\\T\\", "&").split("^");
      return { codes: [code], names: [name || code] };
    };
    const [segment] = fields;
    if (segment === "AL1" || segment === "IAM") yield { kind: "allergies", ...coded(3) };
    if (segment === "RXE" || segment === "RXD") yield { kind: "medicines", ...coded(2) };
    if (segment === "RXO" && !text.includes("RXE|")) yield { kind: "medicines", ...coded(1) };
    if (segment === "RXA" && fields[21] !== "D" && coded(5).codes[0] !== "998")
      yield { kind: /VXU|\^CVX/.test(text) ? "vaccinations" : "medicines", ...coded(5) };
    if (segment === "OBX" && fields[2] === "NM" && isNumber(fields[5]) && !/[DW]/.test(fields[11] ?? ""))
      yield { kind: "results", ...coded(3), value: fields[5] };
  }
}

function* fhirEntries(resource, products = []) {
  const inner = resource.resourceType === "Bundle" ? (resource.entry ?? []).map((one) => ({ ...one.resource, fullUrl: one.fullUrl })) : [];
  for (const one of inner) yield* fhirEntries(one, inner);
  if ((resource.status ?? resource.verificationStatus?.coding?.[0].code) === "entered-in-error") return;
  const { reference, display } = resource.medicationReference ?? {};
  const product = reference && products.find((one) => reference === one.fullUrl || reference.endsWith(`${one.resourceType}/${one.id}`));
  const concept = resource.code ?? resource.vaccineCode ?? resource.medicationCodeableConcept ?? product?.code ?? { text: display };
  const thing = { codes: (concept.coding ?? []).map((one) => one.code), names: [concept.text] };
  if (resource.resourceType === "AllergyIntolerance") yield { kind: "allergies", ...thing };
  if (/^Medication./.test(resource.resourceType)) yield { kind: "medicines", ...thing };
  if (resource.resourceType === "Immunization") yield { kind: "vaccinations", ...thing };
  if (resource.valueQuantity?.value !== undefined) yield { kind: "results", ...thing, value: resource.valueQuantity.value };
}

function entriesIn(text) {
  if (text.startsWith("<")) return cdaEntries(xmlTree(text));
  return text.startsWith("{") ? fhirEntries(JSON.parse(text)) : messageEntries(text);
}

export const statedEntries = (text) =>
  [...entriesIn(text.trim())]
    .map((one) => ({ ...one, codes: one.codes.filter(Boolean), names: one.names.filter(Boolean) }))
    .filter((one) => one.codes.length + one.names.length > 0 && one.codes[0] !== "410942007"); // "drug or medication"
