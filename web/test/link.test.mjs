// Which documents the viewer takes from a SMART Health Link.
import assert from "node:assert/strict";
import { test } from "node:test";
import { load } from "./load.mjs";

const { documentsIn } = await load("shl/open_link.ts");

/** @param {string} title */
const attached = (title, data = "SGk=") => ({
  fullUrl: title,
  resource: { description: `About ${title}`, content: [{ attachment: { title, contentType: "text/plain", data } }] },
});

test("a section has the files that it refers to, under names that nothing runs", () => {
  const entries = [attached("Note.txt"), attached("Echo.pdf.exe"), attached("Page.html"), attached("Empty.txt", ""), attached("Other.txt")];
  const entry = entries.slice(0, -1).map((one) => ({ reference: one.fullUrl }));
  const documents = documentsIn({ entry }, [{ fullUrl: "patient", resource: {} }, ...entries]);
  assert.deepEqual(
    documents.map((/** @type {{ file: { file_name: string } }} */ one) => one.file.file_name),
    ["Note.txt", "Echo.pdf.exe.bin", "Page.html.bin"],
  );
  assert.equal(documents[0].description, "About Note.txt");
  assert.deepEqual(documentsIn({}, entries), []);
});
