#include "host/formats/hl7v2/hl7v2_patients.h"

#include <algorithm>
#include <set>

#include "core/clinical/text/terminology.h"
#include "core/crypto/primitives/hash.h"
#include "host/formats/hl7v2/hl7v2_translation.h"

namespace caduceus::formats::v2 {
namespace {

bool is_clinical(const Segment& segment) {
  return clinical::is_among(segment.name(), {"AL1", "IAM", "DG1", "PRB", "PR1", "OBR", "OBX", "RXO", "RXE", "RXA", "RXD"});
}

std::string confidentiality_code(const Segment& segment) {
  const std::string_view name = segment.name();
  const std::size_t field = name == "TXA" || name == "DG1" ? 18 : name == "ORC" ? 28 : name == "PRB" ? 25 : name == "MSH" ? 26 : 0;
  if (name == "ARV") return segment[3].code() == "NOPAT" ? "NOPAT" : "R";
  return field == 0 ? std::string() : std::string(segment[field].code());
}

bool is_confidential(const Segment& segment) {
  return !clinical::is_among(confidentiality_code(segment), {"", "U", "UC", "N", "L", "M", "NOPAT"});
}
bool asks_for_hold(const Segment& segment) { return confidentiality_code(segment) == "NOPAT"; }

std::string title_by_type(const Translation& to) {
  const std::string both = clinical::first_of({translated(to.event, {{"A01", "Admission/入院"},
                                                                     {"A02", "Transfer/转科"},
                                                                     {"A03", "Discharge/出院"},
                                                                     {"A04", "Registration/挂号"},
                                                                     {"A11", "Admission cancelled/取消入院"},
                                                                     {"A13", "Discharge cancelled/取消出院"},
                                                                     {"A60", "Allergy update/过敏信息更新"}}),
                                               translated(to.type,
                                                          {{"ADT", "Patient update/患者信息更新"},
                                                           {"ORU OUL", "Results/检查结果"},
                                                           {"MDM", "Document/文书"},
                                                           {"ORM OML OMG", "Order/医嘱"},
                                                           {"RDE OMP", "Prescription/处方"},
                                                           {"RDS", "Medicine dispensed/发药记录"},
                                                           {"RAS", "Medicine given/给药记录"},
                                                           {"VXU", "Vaccination/疫苗接种"},
                                                           {"PPR", "Problem list/诊断列表"},
                                                           {"SIU", "Appointment/预约"},
                                                           {"REF", "Referral/转诊"},
                                                           {"BAR DFT", "Billing/费用记录"}},
                                                          "HL7 message/HL7 消息")});
  return to.in_own_language(both);
}

// Returns how many segments belong to the order with which these begin.
std::size_t order_size(Segments segments, bool is_by_specimen) {
  std::set<std::string_view> seen;
  for (std::size_t i = 0; i < segments.size(); ++i) {
    const std::string_view name = segments[i].name();
    // OUL has its SPM before the OBR, and its ORC after it.
    const bool is_inner =
        name == "ORC" ? is_by_specimen && seen.contains("OBR") : seen.contains("ORC") || (name == "RXE" && seen.contains("RXO"));
    const bool is_head = clinical::is_among(name, {"ORC", "OBR", "RXO", "RXE"});
    if (i > 0 && (name == "TXA" || (is_head && (seen.contains(name) || !is_inner)))) return i;
    seen.insert(name);
  }
  return segments.size();
}

void translate_orders(Translation& to, Segments rest) {
  const bool is_by_specimen = to.type == "OUL" && to.event != "R21";
  const bool has_specimen_first = is_by_specimen && to.event != "R24";
  const Segment* last_spm = &first_named({}, "SPM");
  while (!rest.empty()) {
    const Segments order = rest.first(order_size(rest, is_by_specimen));
    rest = rest.subspan(order.size());
    const Segment& spm = first_named(order, "SPM");
    if (order.front().name() == "TXA") translate_document(to, order);
    translate_medicines(to, order);
    translate_results(to, order, has_specimen_first ? *last_spm : spm);
    if (!spm.text.empty()) last_spm = &spm;
  }
}

// Says whether any version up to 2.9 has this segment, or leaves its name to local use. Any other may be a misspelt clinical one.
bool is_defined_segment(std::string_view name) {
  constexpr std::string_view defined =
      "ABS ACC ADD ADJ AFF AIG AIL AIP AIS AL1 APR ARQ ARV AUT BHS BLC BLG BPO BPX BTS BTX BUI CDM CDO CER CM0 CM1 CM2 CNS CON CSP CSR "
      "CSS CTD CTI CTR DB1 DEV DG1 DMI DON DPS DRG DSC DSP DST ECD ECR EDU EQL EQP EQU ERQ ERR EVN FAC FHS FT1 FTS GOL GP1 GP2 GSC GSP "
      "GSR GT1 IAM IAR IIM ILT IN1 IN2 IN3 INV IPC IPR ISD ITM IVC IVT LAN LCC LCH LDP LOC LRL MCP MFA MFE MFI MRG MSA MSH NCK NDS NK1 "
      "NPU NSC NST NTE OBR OBX ODS ODT OH1 OH2 OH3 OH4 OM1 OM2 OM3 OM4 OM5 OM6 OM7 OMC ORC ORG ORO OVR PAC PCE PCR PD1 PDA PDC PEO PES "
      "PID PKG PM1 PMT PR1 PRA PRB PRC PRD PRT PSG PSH PSL PSS PTH PV1 PV2 PYE QAK QID QPD QRD QRF QRI RCP RDF RDT REL RF1 RFI RGS RMI "
      "ROL RQ1 RQD RX1 RXA RXC RXD RXE RXG RXO RXR RXV SAC SCD SCH SCP SDD SFT SGH SGT SHP SID SLT SPM SPR STF STZ TCC TCD TQ1 TQ2 TXA "
      "UAC UB1 UB2 URD URS VAR VND VTQ";
  return name.starts_with('Z') || defined.find(name) != std::string_view::npos;
}

// Keeps what no resource has: notes on other segments, and clinical segments without a translation.
void keep_remainder(Translation& to, Segments from) {
  const Segment& segment = from.front();
  const std::string_view name = segment.name();
  if (clinical::is_among(name, {"ZAL", "ZAM"}) || (name.starts_with('Z') && clinical::mentions_allergy(segment.text)))
    to.leave_unread(Unread::Topic::allergies, segment);
  if (clinical::is_among(name, {"ODS", "GOL", "PTH", "PEO", "PCR", "BPO", "BPX", "BTX"}) || !is_defined_segment(name))
    to.leave_unread(Unread::Topic::other, segment);
  if (is_annex(segment)) return;
  if (std::string notes = to.take_notes(from); !notes.empty()) to.derived.narrative.push_back({title_by_type(to), std::move(notes)});
}

PatientPart read_part(const Message& message, Segments segments) {
  Translation to(message);
  PatientPart part;
  const Segment &pid = first_named(segments, "PID"), &evn = first_named(segments, "EVN");
  to.pid = &pid;
  to.derived.heading.patient = person_in(pid);
  to.derived.charset = message.syntax->decoding.charset;
  to.derived.is_restricted = is_confidential(message.header()) || std::ranges::any_of(segments, is_confidential);
  to.derived.awaits_release = asks_for_hold(message.header()) || std::ranges::any_of(segments, asks_for_hold);
  if (message.is_test()) {
    to.derived.heading.title = "[TEST] " + title_by_type(to);
    to.derived.heading.date = to.sent;
    // A processing id that is neither training nor debugging may be a real message's mistake.
    if (!clinical::is_among(message.header()[11].code(), {"T", "t", "D", "d"})) to.leave_unread(Unread::Topic::other, message.header());
    part.derived = std::move(to.derived);
    return part;
  }
  translate_visit(to, segments);
  if (pid[30].code() == "Y" || (pid[30].empty() && !to.time(pid[29]).empty())) to.derived.heading.death = to.time(pid[29]);
  // Other departments quote a copy of the register, which may be older than the death.
  to.derived.heading.is_alive = to.type == "ADT" && pid[30].code() == "N" && to.time(pid[29]).empty();
  translate_orders(to, segments);
  for (Segments rest = segments; !rest.empty(); rest = rest.subspan(1)) {
    translate_finding(to, rest);
    keep_remainder(to, rest);
    if (rest.front().name() == "MRG" && !person_in(rest.front()).identifiers.empty()) part.prior.push_back(person_in(rest.front()));
  }
  to.head(to.titles.empty() ? title_by_type(to) : "", clinical::first_of({to.time(evn[6]), to.time(evn[2]), to.sent}));
  to.derived.heading.title = clinical::joined(to.titles, ", ");
  // A record with an identity can be replaced as a whole, which must not take an allergy or a result with it.
  const auto is_statement = [](const Json& one) { return one["resourceType"] != "Encounter"; };
  if (std::ranges::count_if(to.derived.resources, is_statement) > 1 || to.derived.heading.death) to.derived.heading.identity = {};
  part.derived = std::move(to.derived);
  return part;
}

}  // namespace

Result<std::vector<PatientPart>> read_patients(const Message& message) {
  const Segments all = message.segments;
  if (message.type().empty()) return failure("it has no message type in MSH-9"_t);
  if (!first_named(all, "DSC")[1].empty()) return failure("it continues in another message (DSC): send it in one piece"_t);
  const auto is_pid = [](const Segment& one) { return one.name() == "PID"; };
  std::vector<PatientPart> parts;
  const auto patients = std::ranges::count_if(all, is_pid);
  if (patients > 1000) return failure("it is about more than 1,000 patients"_t);
  if (patients == 1) {
    parts.push_back(read_part(message, all));
    parts.back().original = message.bytes;
    return parts;
  }
  auto first = std::ranges::find_if(all, is_pid);
  if (std::any_of(all.begin(), first, is_clinical)) return failure("it has clinical segments that no PID segment precedes"_t);
  while (first != all.end()) {
    const Segments own(first, std::find_if(first + 1, all.end(), is_pid));
    parts.push_back(read_part(message, own));
    std::string& original = parts.back().original;
    original.append(message.header().bytes).append("\r");
    for (const Segment& one : own) original.append(one.bytes).append("\r");
    first += std::ssize(own);
  }
  return parts;
}

std::optional<Bytes32> clinical_digest(const Derived& derived) {
  std::set<std::string> statements;
  std::string all;
  bool is_event = false;
  for (Json resource : derived.resources) {
    for (const char* const name : {"recordedDate", "issued", "meta", "encounter", "participant"}) resource.erase(name);
    if (resource["resourceType"] != "Encounter") {
      statements.insert(resource.dump(-1, ' ', false, Json::error_handler_t::replace));
      continue;
    }
    // The updates that follow an admission repeat it.
    is_event = resource["status"] != "unknown";
    if (!is_event) resource["status"] = "in-progress";
    all = resource.dump(-1, ' ', false, Json::error_handler_t::replace);
  }
  if (derived.heading.death) statements.insert("died " + *derived.heading.death);
  for (const Narrative& one : derived.narrative) statements.insert(one.text);
  for (const Unread& one : derived.unread) statements.insert(one.text);
  if (statements.empty() && !is_event) return std::nullopt;
  for (const std::string& one : statements) all.append(one).push_back('\0');
  return sha256(as_bytes(all));
}

}  // namespace caduceus::formats::v2
