// Writes small CDA documents and DICOM files for tests and fuzz seeds. Everybody in them is invented.
#pragma once

#include <cstdint>
#include <string>

namespace caduceus::samples {

inline std::string cda_document(const std::string& sections, const std::string& header = "<id root='2.999.1' extension='1'/>",
                                const std::string& day = "20261201") {
  return "<?xml version='1.0' encoding='UTF-8'?>\n<ClinicalDocument xmlns='urn:hl7-org:v3'>\n" + header + "<title>Summary</title><effectiveTime value='" + day + "'/>\n"
         "<recordTarget><patientRole><id root='2.999.2' extension='1001'/><patient><name><given>José</given><family>Müller</family></name>"
         "<birthTime value='19500202'/></patient></patientRole></recordTarget>\n<component><structuredBody>\n" + sections + "\n</structuredBody></component></ClinicalDocument>\n";
}
inline std::string cda_section(const std::string& code, const std::string& entries, const std::string& text = "") {
  return "<component><section><code code='" + code + "'/><text>" + text + "</text>" + entries + "</section></component>";
}
inline std::string cda_related(const std::string& type, const std::string& observation, const std::string& attributes = "") {
  return "<entryRelationship typeCode='" + type + "'><observation " + attributes + ">" + observation + "</observation></entryRelationship>";
}
inline std::string cda_concern(const std::string& status, const std::string& observation, const std::string& attributes = "") {
  return "<entry><act><statusCode code='" + status + "'/>" + cda_related("SUBJ", observation, attributes) + "</act></entry>";
}
inline std::string cda_allergen(const std::string& code = "code='7980' displayName='Penicillin'") {
  return "<value code='416098002'/><participant typeCode='CSM'><participantRole><playingEntity><code " + code +
         "/></playingEntity></participantRole></participant>";
}
inline std::string cda_warfarin(const std::string& status, const std::string& more = "", const std::string& attributes = "") {
  return "<entry><substanceAdministration " + attributes + "><id root='2.999.3' extension='9'/><statusCode code='" + status + "'/>" + more +
         "<consumable><manufacturedProduct><manufacturedMaterial><code code='11289' displayName='Warfarin'/></manufacturedMaterial>" "</manufacturedProduct></consumable></substanceAdministration></entry>";
}
inline std::string cda_result(const std::string& value, const std::string& status = "completed") {
  return "<entry><organizer><statusCode code='" + status +
         "'/><component><observation><code code='6598-7' displayName='Troponin'/><statusCode code='completed'/>" + value +
         "</observation></component></organizer></entry>";
}
inline std::string wst_element(const std::string& code, const std::string& label, const std::string& value) {
  return "<entry><observation><code code='" + code + "' codeSystem='2.16.156.10011.2.2.1' displayName='" + label + "'/>" + value +
         "</observation></entry>";
}

struct DicomSample {
  std::string name = "Vik^Nora";
  std::string character_set{};
  std::string study = "2.999.7";
  bool is_explicit = true;
  bool is_big_endian = false;

  [[nodiscard]] std::string number(std::size_t value, std::size_t size) const {
    std::string bytes(size, '\0');
    for (std::size_t i = 0; i < size; ++i, value >>= 8U) bytes[is_big_endian ? size - 1 - i : i] = static_cast<char>(value & 0xffU);
    return bytes;
  }
  [[nodiscard]] std::string tag(std::uint32_t both) const { return number(both >> 16U, 2) + number(both, 2); }
  [[nodiscard]] std::string element(std::uint32_t both, const std::string& type, std::string value) const {
    if (value.size() % 2 != 0) value += type == "UI" ? '\0' : ' ';
    return tag(both) + (is_explicit ? type + number(value.size(), 2) : number(value.size(), 4)) + value;
  }
  // Has a sequence of undefined length that names somebody else.
  [[nodiscard]] std::string data_set() const {
    const std::string open = number(0xffffffff, 4), none = number(0, 4);
    return element(0x00080005, "CS", character_set) + element(0x00080020, "DA", "20220301") + element(0x00080060, "CS", "CT") +
           element(0x00081030, "LO", "HEAD") + tag(0x00081120) + (is_explicit ? "SQ" + number(0, 2) : "") + open + tag(0xfffee000) + open +
           element(0x00100010, "PN", "Other^Olaf") + tag(0xfffee00d) + none + tag(0xfffee0dd) + none + element(0x00100010, "PN", name) +
           element(0x00100020, "LO", "7007") + element(0x00100021, "LO", "NORTH") + element(0x00100030, "DA", "19610514") +
           element(0x0020000d, "UI", study);
  }
  [[nodiscard]] static std::string meta(const std::string& syntax) {
    return std::string(128, '\0') + "DICM" + DicomSample().element(0x00020010, "UI", "1.2.840.10008.1.2" + syntax);
  }
  [[nodiscard]] std::string file() const { return meta(is_big_endian ? ".2" : is_explicit ? ".1" : "") + data_set(); }
};

}  // namespace caduceus::samples
