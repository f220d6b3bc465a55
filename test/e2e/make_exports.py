"""Writes an Apple Health export, and two archives that expand too far: make_exports.py FOLDER MIB RESULTS"""
import json
import struct
import sys
from pathlib import Path
from zipfile import ZIP_DEFLATED, ZipFile

folder = Path(sys.argv[1])
mebibytes, results = map(int, sys.argv[2:])
patient = {"reference": "Patient/nora"}
steps = b'<Record type="HKQuantityTypeIdentifierStepCount" value="4021"/>\n' * 16384

with ZipFile(folder / "large.zip", "w") as archive:
    with archive.open("apple_health_export/export.xml", "w", force_zip64=True) as fitness:
        for _ in range(mebibytes):
            fitness.write(steps)
    resources = [{"resourceType": "AllergyIntolerance", "patient": patient, "code": {"text": "Wasp venom"}}]
    for i in range(results):
        resources.append({"resourceType": "Observation", "status": "final", "subject": patient, "code": {"text": f"Test {i % 10}"},
                          "effectiveDateTime": f"{2000 + i // 100}-01-{10 + i // 10 % 10}", "valueQuantity": {"value": i, "unit": "g/L"}})
    for i, one in enumerate(resources):
        name = f"apple_health_export/clinical-records/{one['resourceType']}-{i}.json"
        archive.writestr(name, json.dumps({**one, "id": str(i)}, indent=2), ZIP_DEFLATED)

with ZipFile(folder / "expanding.zip", "w", ZIP_DEFLATED) as archive, archive.open("a.json", "w") as spaces:
    for _ in range(300):
        spaces.write(b" " * 2**20)
truthful = (folder / "expanding.zip").read_bytes()
(folder / "false-size.zip").write_bytes(truthful.replace(struct.pack("<I", 300 * 2**20), struct.pack("<I", 1000)))
