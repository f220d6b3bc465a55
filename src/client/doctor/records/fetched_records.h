// Records that hospitals give a doctor: asked for at several hospitals at once, opened, held against MED
// (docs/protocol.md §6), and put into files. Long ones come piece by piece, in constant memory.
#pragma once

#include <future>
#include <nlohmann/json_fwd.hpp>

#include "client/doctor/session/doctor_session.h"
#include "client/operation/chart_output.h"
#include "client/operation/report.h"
#include "core/roles/doctor/records/doctor_grants.h"
#include "core/roles/excerpt.h"

namespace caduceus {

struct WantedRecord {
  RecordPlace place;
  std::string title;
  std::optional<TransactionHash> htxm;  // where it is known: nothing else will do
};

// What a hospital answers to AskRecords.
struct RecordsAnswer {
  std::variant<Answer, roles::StreamedAnswer> answer;

  [[nodiscard]] G1 t_a() const;
  // The same answer has the same hash.
  [[nodiscard]] Bytes32 hash() const;
  // Returns nothing of any other response.
  [[nodiscard]] static std::optional<RecordsAnswer> of(roles::RecordResponse& response);
};

struct FetchedRecord {
  Identity hospital;
  std::string title;
  std::filesystem::path path;  // of the file, as the doctor named its folder
  roles::FetchedFile file;
  Identity patient{};

  [[nodiscard]] bool is_verified() const { return file.is_final(); }
};
struct MissingRecord {
  Identity hospital;
  RecordPlace place;
  std::string title;
  Message why;  // a sentence for people
  std::string reason;  // for programs: the name of a Reject, or one of these
  static constexpr std::string_view no_answer = "no_answer", not_backed = "not_backed", not_written = "not_written",
                                    withdrawn = "record_withdrawn";
};

// A request for records, sealed to the hospital.
struct RecordsRequest {
  Identity patient;
  Identity hospital;
  SealedTo sealed;
  std::vector<WantedRecord> wanted;  // in the order of the request
  // Returns what opens the records of an answer with this T_a. It may run on another thread, and must not use the
  // session.
  std::function<Checked<std::vector<SecretKey>>(const G1& t_a)> keys;
  // Runs once the hospital has answered, while MED is asked about the records. It must not use MED's reader.
  std::function<void()> meanwhile{};
  bool is_authored = false;  // it goes in an AskAuthored
};
// What came of a request. Each of its records is in one of the lists.
struct ReceivedRecords {
  std::vector<FetchedRecord> records;
  std::vector<MissingRecord> missing;
  std::optional<Bytes32> answer;  // H(answer), if the hospital answered
  std::optional<Refusal> refusal;  // or its refusal
  bool is_cut = false;  // the hospital fell silent on the way: the same request may bring more

  // Whether the hospital refused because it has not one, or not all, of the records.
  [[nodiscard]] bool is_refused_as_gone() const;
  [[nodiscard]] bool is_refused_as(Reject reason) const { return refusal && refusal->reason.value == name(reason); }
  [[nodiscard]] std::vector<roles::FetchedFile> files() const;
  // Returns the records that the hospital does not have, or that were refused here. Asking again would bring nothing.
  [[nodiscard]] std::vector<RecordPlace> missed_places() const;
};

// Describes a record that is missing because its author has withdrawn it. Its title may be another patient's, and stays out.
[[nodiscard]] MissingRecord withdrawn_record(const DoctorSession& session, const Identity& hospital, const RecordPlace& place);

// Sends a request for records or a keyslot, again and again for ten seconds while the hospital has not heard yet that
// SUP committed it: it may be some blocks behind the one that had it committed.
[[nodiscard]] Result<roles::RecordResponse> ask_until_committed(RecordsClient& hospitals, const Identity& hospital,
                                                                const roles::RecordRequest& request);

// Sends the requests one after another, over the session's connections.
// What arrives is in OUT/HOSPITAL-PLACE.ENDING at once, whatever the others do. A record that no block of MED
// has yet, or when MED cannot be asked, is kept and not verified; one that is not what its doctor signed is missing.
// The results are in the order of the requests. All files are on disk when this returns.
// Failure: the folder cannot be made, or put on disk.
[[nodiscard]] Result<std::vector<ReceivedRecords>> ask_hospitals(DoctorSession& session, const std::vector<RecordsRequest>& requests,
                                                                 const std::filesystem::path& out);

// Does the same with the records of an excerpt, which are those that the request wants, in its order. No hospital is asked for them.
[[nodiscard]] Result<ReceivedRecords> receive_from_excerpt(DoctorSession& session, const RecordsRequest& request,
                                                           std::span<const roles::ExcerptRecord> records, const std::filesystem::path& out);

struct FetchedRow {
  std::string place;
  std::string hospital;
  std::string htxm;
  std::string title;
  std::string file;
  bool verified = false;
  std::optional<std::uint64_t> height;
  OneOf<"not on chain", "in a block", "anchored"> state;
  std::optional<std::string> doctor;
  RecordOriginName origin;
  RecordStatusName status;
  std::string status_text;  // empty if it is current
  std::optional<Time> status_as_of;
  std::optional<std::string> corrected_by;
  CADUCEUS_KEYS(FetchedRow, place, hospital, htxm, title, file, verified, height, state, doctor, origin, status, status_text, status_as_of,
                corrected_by);
};
struct MissingRow {
  std::string hospital;
  std::string place;
  std::string title;
  Message why;
  std::string reason;
  CADUCEUS_KEYS(MissingRow, hospital, place, title, why, reason);
};
struct ReceivedRows {
  std::vector<FetchedRow> records;
  std::vector<MissingRow> missing;
  CADUCEUS_KEYS(ReceivedRows, records, missing);
};
[[nodiscard]] ReceivedRows received_rows(const DoctorSession& session, const std::vector<FetchedRecord>& records,
                                         const std::vector<MissingRecord>& missing);
// Adds lines for people: of each record its title, its status, its file, and where it stands on MED.
void add_records(const DoctorSession& session, const std::vector<FetchedRecord>& records, Report& report);
// Returns for Report::missing what names each record and why it is missing; empty if none is.
[[nodiscard]] Message what_is_missing(const std::vector<MissingRecord>& missing);

// Keepers does ask_hospitals() with several hospitals side by side. It connects to them from the start, while the requests
// are still being backed.
class Keepers {
 public:
  Keepers(DoctorSession& session, const std::vector<Identity>& hospitals);

  // REQUIRES: it is called once, with requests to these hospitals.
  [[nodiscard]] Result<std::vector<ReceivedRecords>> ask(const std::vector<RecordsRequest>& requests, const std::filesystem::path& out);

 private:
  // Line is one thread's connections to a hospital.
  struct Line {
    explicit Line(DoctorSession& session);
    RecordsClient records;
    MedReader med;
  };

  DoctorSession& session_;
  std::map<Identity, Line> lines_;  // none for a single hospital, which is asked over the session's connections
};

}  // namespace caduceus
