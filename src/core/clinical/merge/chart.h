// Turns one patient's records into a chart (docs/reference/chart.md). It reconciles first and filters afterwards, and every
// entry has a Fate: nothing clinical is dropped in silence. The order in which records are given does not matter, and
// the work grows in proportion to their size.
#pragma once

#include <array>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/clinical/merge/source_state.h"
#include "core/clinical/read/entry.h"
#include "core/clinical/read/person.h"
#include "core/clinical/read/record_origin.h"
#include "core/clinical/read/record_status.h"

namespace caduceus::clinical {

enum class Content : std::uint8_t {
  fhir,
  document,     // a letter or a picture, which only a person can read
  notice,       // says nothing clinical, as one that only withdraws another record
  not_fetched,
  unreadable,   // should be FHIR, and is not
};

// A record of the patient.
struct Source {
  std::string name;  // "h2:1.2"
  std::string hospital;
  std::string title;
  std::string date;            // the day that it is about; may be empty
  Seconds written = 0;         // 0 if that is not known
  std::uint64_t sequence = 0;  // orders the records of one hospital that were written at once
  Content content = Content::fhir;
  RecordStatus status = RecordStatus::current;
  bool lacks_correction = false;  // it was corrected by a record that is not among the sources
  std::string id{};               // the same for every reader; empty if it is not known
  Texts keywords{};               // what the emergency index says of it
  std::string hospital_name{};  // for people; without it, texts cite `name`
  bool is_own = false;  // the chart's reader wrote it, and knows its text
  std::string letters{};  // the text of its files, where a caller has read them to look for mentions
  RecordOrigin origin = RecordOrigin::doctor;
  bool is_unconfirmed = false;  // its hospital has answered, and left it out
  Texts earlier_ids{};  // the ids of the records that it corrects, directly or not; a stop follows its entry through them
  bool is_unavailable = false;  // its hospital does not give it
  Texts reports{};  // the patient's open error reports; one is empty if its text is not for this reader
  SourceReason absence = SourceReason::loading;  // why it was not fetched
  bool is_letter = false;  // Its hospital says that it is no FHIR, so the chart would not read it even if it were fetched.
  bool mentions_allergy = false;  // in the text of a letter
  bool is_partly_read = false;  // by the readers of an earlier release
  std::uint16_t written_millisecond = 0;  // within the second `written`; it orders the records of different hospitals for the judge
  std::optional<std::size_t> visit{};  // in a chart: the index in Chart::visits of the stay or visit that it belongs to

  // Returns within what the record's ids, lists and stays count. What the patient provides is apart from every hospital.
  [[nodiscard]] const std::string& scope() const;
  [[nodiscard]] bool feeds_chart() const { return status == RecordStatus::current || status == RecordStatus::unknown; }
  // A record whose correction is missing is read only to name what the chart lacks.
  [[nodiscard]] bool is_parsed() const { return (feeds_chart() || lacks_correction) && content == Content::fhir; }
  // Says whether the record holds, and has to be read by itself.
  [[nodiscard]] bool is_left_out() const { return feeds_chart() && content != Content::fhir && content != Content::notice; }
};

// In the order in which they are shown.
enum class Section : std::uint8_t {
  alerts,
  directives,
  implants,
  pregnancy,
  allergies,
  medicines,
  paused_medicines,
  stopped_medicines,
  problems,
  results,
  not_understood,
  vital_signs,
  planned_medicines,
  past_medicines,
  past_allergies,
  past_problems,
  immunizations,
  procedures,
  documents,
  other,
};
inline constexpr std::size_t section_count = static_cast<std::size_t>(Section::other) + 1;

enum class Fate : std::uint8_t {
  shown,       // it heads a line
  merged,      // it is in the line of another entry with its code
  superseded,  // a newer version of it decides
  in_error,
  outweighed,  // a denial beside what it denies
  not_clinical,
};

// Entries are named by their indexes in Chart::entries.
struct Line {
  std::size_t entry = 0;
  std::vector<std::size_t> merged;     // the newest first
  std::vector<std::size_t> conflicts;  // entries that contradict it
  bool is_on_summary = false;
  bool is_running_text = false;  // It is old, so it has no row of its own.
  bool is_in_banner = false;
};

// A stay or a visit, however many senders report it.
struct Visit {
  std::size_t entry = 0;  // the encounter that says whether it is over
  std::vector<std::size_t> encounters;  // the earliest first; without older versions, and without those that are `partOf` another
  std::string start, end;  // as FHIR writes them; may be empty
};

// A chronic illness and its medicines are reviewed once a year, and the review may be late.
inline constexpr Seconds fifteen_months = 456 * one_day;

struct Chart {
  Language language = Language::english;
  Seconds now = 0;
  std::vector<Source> sources;
  Coverage coverage;
  std::vector<SourceFinding> findings;  // from its records, beside those of its coverage
  Person patient;              // from current records only
  std::string died;  // the date; "?" if a record states a death without one
  std::map<std::string, std::string> deaths;  // likewise, as each hospital last stated it; "-": alive
  std::vector<Person> others;  // whom further current records are about, if they contradict the patient
  Texts patient_warnings;
  std::vector<Entry> entries;  // without attachments
  std::vector<Fate> fates;     // of each entry
  std::vector<std::size_t> newest;  // for each entry, the newest version of its resource
  std::array<std::vector<Line>, section_count> sections;
  std::vector<Visit> visits;  // of any age, the newest first
  std::vector<std::size_t> stays;  // Visit::entry of the admissions among them

  [[nodiscard]] const std::vector<Line>& lines(Section section) const { return sections.at(static_cast<std::size_t>(section)); }
  // Returns when an entry was, or else when its record was written.
  [[nodiscard]] Seconds time_of(const Entry& entry) const;
  // Returns the index in `visits` of the stay or visit that an entry names, or else of the one that its record belongs to.
  [[nodiscard]] std::optional<std::size_t> visit_of(const Entry& entry) const {
    return entry.visit ? entry.visit : sources[entry.source].visit;
  }
};

// What a chart takes from one record. Reading it is most of the work, and needs no other record.
struct RecordEntries {
  bool is_fhir = false;
  std::vector<Entry> entries;  // without attachments
  Texts patient_warnings;
  bool is_from_patient = false;  // the text is the reading of a patient's export
  bool mentions_allergy = false;  // as in Source
  bool is_partly_read = false;
};
[[nodiscard]] RecordEntries record_entries(std::string_view json, Language language, Seconds now);

struct ChartInput {
  std::vector<Source> sources;
  // Returns the JSON of a source whose content is FHIR. Each is asked for at most once, and is not kept.
  std::function<std::string(std::size_t source)> json_of;
  Coverage coverage;
  Language language = Language::english;
  Seconds now = 0;
  std::function<RecordEntries(std::size_t source)> read{};  // in place of json_of, for a caller that has read them
  std::size_t expected_entries = 0;  // Growing the list would briefly double its memory.
};
[[nodiscard]] Chart chart_of(ChartInput input);
// Sets Chart::died from Chart::deaths.
void choose_death(Chart& chart);

// Returns the highest criticality that any entry of a line has.
[[nodiscard]] Criticality criticality_of(const Chart& chart, const Line& line);
// Returns the newest Patient resource that says what Chart::patient does, or null.
[[nodiscard]] const Entry* patient_entry(const Chart& chart);
// Returns the newest medical record number at each hospital, by Source::hospital.
[[nodiscard]] Facts record_numbers(const Chart& chart);

}  // namespace caduceus::clinical
