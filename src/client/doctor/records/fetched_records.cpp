#include "client/doctor/records/fetched_records.h"

#include <condition_variable>
#include <mutex>
#include <thread>

#include "client/doctor/session/received_content.h"
#include "client/doctor/session/record_copies.h"
#include "core/base/shown_text.h"
#include "core/crypto/answer.h"
#include "core/roles/doctor/records/doctor_rights.h"

namespace caduceus {
namespace {

struct Destination {
  std::filesystem::path folder;
  const SecretKey* key = nullptr;  // null: the files are plain
};

Result<Destination> destination_at(const DoctorSession& session, const std::filesystem::path& out) {
  TRY_VOID(make_folder(out));
  return Destination{out, is_for_copies(session, out) ? &session.copies_key() : nullptr};
}

// A record that was opened, and is not believed yet.
struct Arrived {
  RecordHead head;
  Bytes32 record{};  // hEMR of what was opened
  std::string ending;
  PartFile file;
  std::filesystem::path stem{};  // the file's path, without the ending
};
// Why a record did not arrive: refused here, or what the network or the disk did.
struct Trouble {
  Failure why;
  std::string reason{MissingRecord::no_answer};
  bool is_refused_here = false;
};
using Opened = tl::expected<Arrived, Trouble>;
tl::unexpected<Trouble> trouble(Reject reason) { return tl::unexpected(Trouble{Failure::of(reason), std::string(name(reason)), true}); }
tl::unexpected<Trouble> not_written(const Failure& why) { return tl::unexpected(Trouble{why, std::string(MissingRecord::not_written)}); }

// What became of a request, as the thread leaves it that talked to the hospital.
struct Talk {
  std::optional<Failure> silence;              // nobody answered
  std::optional<roles::RecordResponse> other;  // no records: a refusal
  std::optional<Bytes32> answer;
  std::vector<Opened> records;
  Result<std::vector<std::optional<med::Place>>> places;  // on MED, of the records that arrived
};

Opened arrived_in(CopyWriter writer, const RecordHead& head, const Bytes32& record, std::string ending) {
  auto file = std::move(writer).finish();
  if (!file) return not_written(file.error());
  return Arrived{head, record, std::move(ending), *std::move(file)};
}

Opened arrived_whole(CopyWriter file, const RecordHead& head, ByteView emr, const std::string& title) {
  if (const auto added = file.add(emr); !added) return not_written(added.error());
  return arrived_in(std::move(file), head, record_hash(head.salt, emr), ending_of(emr, title));
}

std::filesystem::path stem_of_record(const Destination& out, const Identity& hospital, const RecordPlace& place) {
  return out.folder / (hospital.name.value + "-" + to_text(place));
}

Opened open_whole(const SecretKey& key, const std::string& title, ByteView sealed, CopyWriter file) {
  const auto body = open_body(key, sealed);
  if (!body) return trouble(body.error());
  return arrived_whole(std::move(file), body->head, body->emr.expose(), title);
}

// Opens the i-th record of a streamed answer.
Opened open_parts(RecordsClient& hospital, const RecordsRequest& request, const roles::StreamedAnswer& answer, std::uint32_t i,
                  const SecretKey& key, CopyWriter file) {
  const std::uint64_t size = answer.sizes.items.at(i);
  BodyOpener opener(key, size);
  std::string ending;
  const std::uint64_t parts = (size + roles::AskPart::part_bytes - 1) / roles::AskPart::part_bytes;
  for (std::uint32_t part = 0; part < parts; ++part) {
    const auto response = hospital.exchange(request.hospital, roles::AskPart{answer.answer, i, part});
    if (!response) return tl::unexpected(Trouble{response.error()});
    const auto* const sealed = std::get_if<roles::Part>(&*response);
    if (sealed == nullptr) {  // she may have revoked the grant just now
      const auto* const refusal = std::get_if<Refusal>(&*response);
      return tl::unexpected(Trouble{RecordsClient::unexpected(request.hospital, *response).value(),
                                    refusal != nullptr ? refusal->reason.value : std::string(MissingRecord::no_answer)});
    }
    SecretBytes opened;
    if (const auto added = opener.add(sealed->bytes.value, opened); !added) return trouble(added.error());
    if (ending.empty() && opened.size() > 0) ending = ending_of(opened.expose(), request.wanted[i].title);
    if (const auto added = file.add(opened.expose()); !added) return not_written(added.error());
  }
  if (!opener.finished() || !opener.head()) return trouble(Reject::stream_truncated);
  const RecordHead head = *opener.head();
  if (ending.empty()) ending = ending_of({}, request.wanted[i].title);
  return arrived_in(std::move(file), head, opener.emr_hash(), std::move(ending));
}

Opened open_one(RecordsClient& hospital, const RecordsRequest& request, const RecordsAnswer& answer, std::size_t i, const SecretKey& key,
                const Destination& out) {
  const auto* const whole = std::get_if<Answer>(&answer.answer);
  const auto* const streamed = std::get_if<roles::StreamedAnswer>(&answer.answer);
  const WantedRecord& wanted = request.wanted[i];
  if (whole != nullptr ? whole->bodies.items[i].value.empty() : streamed->sizes.items[i] == 0) return trouble(Reject::record_erased);
  const bool is_shown = whole != nullptr || streamed->sizes.items[i] <= longest_copy_shown;
  const std::filesystem::path stem = stem_of_record(out, request.hospital, wanted.place);
  CopyWriter file(stem, is_shown ? out.key : nullptr);
  Opened arrived = whole != nullptr ? open_whole(key, wanted.title, whole->bodies.items[i].value, std::move(file))
                                    : open_parts(hospital, request, *streamed, static_cast<std::uint32_t>(i), key, std::move(file));
  if (arrived && wanted.htxm && *wanted.htxm != arrived->head.htxm) return trouble(Reject::record_hash);
  if (arrived) arrived->stem = stem;
  return arrived;
}

// Asks MED for the records that arrived, first at the node of this hospital.
void look_up(MedReader& med, const RecordsRequest& request, const Identity& first, Talk& talk) {
  std::vector<TransactionHash> arrived;
  for (const Opened& one : talk.records) {
    if (one) arrived.push_back(one->head.htxm);
  }
  const std::jthread finding([&] {
    if (!arrived.empty()) talk.places = med.find(arrived, first);
  });
  if (request.meanwhile) request.meanwhile();
}

// A hospital that has not answered is not waited for again.
Talk talk_to(RecordsClient& hospital, MedReader& med, const RecordsRequest& request, const Destination& out,
             std::map<Identity, Failure>& silent) {
  Talk talk;
  if (silent.contains(request.hospital)) {
    talk.silence = silent.at(request.hospital);
    return talk;
  }
  auto response = request.is_authored ? hospital.exchange(request.hospital, roles::AskAuthored{request.sealed})
                                      : ask_until_committed(hospital, request.hospital, roles::AskRecords{request.sealed});
  if (!response) {
    talk.silence = response.error();
    silent.emplace(request.hospital, response.error());
    return talk;
  }
  const auto answer = RecordsAnswer::of(*response);
  if (!answer) {
    talk.other = *std::move(response);
    return talk;
  }
  talk.answer = answer->hash();
  const auto* const whole = std::get_if<Answer>(&answer->answer);
  const std::size_t count =
      whole != nullptr ? whole->bodies.items.size() : std::get<roles::StreamedAnswer>(answer->answer).sizes.items.size();
  const auto keys = request.keys(answer->t_a());
  const bool fits = keys && keys->size() == request.wanted.size() && count == request.wanted.size();
  const Reject misfit = keys ? Reject::answer_records : keys.error();
  std::optional<Trouble> silence;  // a hospital that fell silent is not waited for again
  for (std::size_t i = 0; i < request.wanted.size(); ++i) {
    talk.records.push_back(!fits     ? Opened(trouble(misfit))
                           : silence ? Opened(tl::unexpected(*silence))
                                     : open_one(hospital, request, *answer, i, (*keys)[i], out));
    const Opened& last = talk.records.back();
    if (!last && last.error().reason == MissingRecord::no_answer) silence = last.error();
  }
  look_up(med, request, request.hospital, talk);
  return talk;
}

// Believes what arrived as far as MED has it, and makes files of it.
class Receiver {
 public:
  Receiver(DoctorSession& session, const Destination& out) : session_(session), out_(out) {}

  [[nodiscard]] Result<void> flush() const { return sync_files(out_.folder, written_); }

  ReceivedRecords receive(const RecordsRequest& request, Talk talk) {
    ReceivedRecords received;
    received.answer = talk.answer;
    if (!talk.answer) {
      const auto* const refusal = talk.other ? std::get_if<Refusal>(&*talk.other) : nullptr;
      if (refusal != nullptr) received.refusal = *refusal;
      const Failure why = talk.other ? RecordsClient::unexpected(request.hospital, *talk.other).value() : *talk.silence;
      const std::string reason = refusal != nullptr ? refusal->reason.value : std::string(MissingRecord::no_answer);
      for (const WantedRecord& one : request.wanted) received.missing.push_back({request.hospital, one.place, one.title, why, reason});
      return received;
    }
    // No hospital answers a doctor who is dismissed, so this one was reinstated.
    roles::WriteSet step = session_.step();
    roles::note_dismissal(step, false);
    if (const auto noted = step.writes().empty() ? Result<void>() : session_.write(step); !noted) session_.tell(noted.error());
    const auto found = on_med(talk);
    for (std::size_t i = 0; i < talk.records.size(); ++i) {
      auto record = settle(request, request.wanted[i], std::move(talk.records[i]), found[i]);
      if (record) {
        received.records.push_back(*std::move(record));
        continue;
      }
      const Trouble& lost = record.error();
      received.is_cut = received.is_cut || lost.reason == MissingRecord::no_answer;
      received.missing.push_back({request.hospital, request.wanted[i].place, request.wanted[i].title, lost.why, lost.reason});
    }
    return received;
  }

 private:
  using Found = std::optional<med::Place>;

  // Returns what MED has of each record; nothing of one that did not arrive.
  std::vector<Found> on_med(Talk& talk) {
    std::vector<Found> found(talk.records.size());
    if (!talk.places && !std::exchange(is_med_silent_, true))
      session_.tell(Message("these records are not verified, since no MED node answers: {0}"_t, {talk.places.error()}));
    for (std::size_t i = 0, next = 0; talk.places && i < found.size(); ++i) {
      if (talk.records[i]) found[i] = std::move((*talk.places)[next++]);
    }
    return found;
  }

  tl::expected<FetchedRecord, Trouble> settle(const RecordsRequest& request, const WantedRecord& wanted, Opened opened,
                                              const Found& found) {
    if (opened && found) {
      if (const auto good = session_.check_record(opened->record, request.hospital, found->proof.terms); !good)
        opened = trouble(good.error());
    }
    if (!opened) {
      Trouble lost = std::move(opened).error();
      if (lost.is_refused_here) {
        const std::string what = session_.say("record {0} of {1}"_t, {to_text(wanted.place), request.hospital.name.value});
        lost.why = Failure("{0}: {1}"_t, {what, lost.why});
      }
      return tl::unexpected(std::move(lost));
    }
    const auto is_free = set_aside_other(session_, opened->stem.string() + opened->ending, opened->head.salt, opened->record);
    if (!is_free) return not_written(is_free.error());
    const auto path = opened->file.become_unsynced(opened->ending);
    if (!path) return not_written(path.error());
    written_.push_back(*path);
    const auto given = out_.key != nullptr ? path : unpack_original(session_, *path);
    if (!given) return not_written(given.error());
    if (*given != *path) written_.push_back(*given);
    FetchedRecord record{request.hospital, wanted.title, *given, {}, request.patient};
    record.file = {wanted.place,      opened->head.htxm, {std::filesystem::absolute(*path).lexically_normal().string()},
                   opened->head.salt, opened->record,    {}};
    if (found) record.file.on_chain = {found->header.height, found->is_final, found->proof.terms.doctor};
    return record;
  }

  DoctorSession& session_;
  const Destination& out_;
  std::vector<std::filesystem::path> written_;
  bool is_med_silent_ = false;
};

// Hands over what threads are done with, in that order.
class DoneTalks {
 public:
  void add(std::size_t request, Talk talk) {
    const std::scoped_lock lock(mutex_);
    done_.emplace_back(request, std::move(talk));
    changed_.notify_one();
  }
  std::pair<std::size_t, Talk> next() {
    std::unique_lock lock(mutex_);
    changed_.wait(lock, [&] { return !done_.empty(); });
    auto one = std::move(done_.front());
    done_.erase(done_.begin());
    return one;
  }

 private:
  std::mutex mutex_;
  std::condition_variable changed_;
  std::vector<std::pair<std::size_t, Talk>> done_;
};

}  // namespace

G1 RecordsAnswer::t_a() const {
  const auto* const whole = std::get_if<Answer>(&answer);
  return whole != nullptr ? whole->t_a : *std::get<roles::StreamedAnswer>(answer).t_a;
}

Bytes32 RecordsAnswer::hash() const {
  if (const auto* const whole = std::get_if<Answer>(&answer)) return sha256(encode(*whole));
  const auto& streamed = std::get<roles::StreamedAnswer>(answer);
  return sha256(encode(std::pair(*streamed.t_a, streamed.sizes)));
}

std::optional<RecordsAnswer> RecordsAnswer::of(roles::RecordResponse& response) {
  if (auto* const whole = std::get_if<Answer>(&response)) return RecordsAnswer{std::move(*whole)};
  auto* const streamed = std::get_if<roles::StreamedAnswer>(&response);
  if (streamed == nullptr || !streamed->t_a) return std::nullopt;
  return RecordsAnswer{std::move(*streamed)};
}

bool ReceivedRecords::is_refused_as_gone() const { return is_refused_as(Reject::record_erased) || is_refused_as(Reject::record_unknown); }

std::vector<roles::FetchedFile> ReceivedRecords::files() const {
  std::vector<roles::FetchedFile> all;
  all.reserve(records.size());
  for (const FetchedRecord& one : records) all.push_back(one.file);
  return all;
}

std::vector<RecordPlace> ReceivedRecords::missed_places() const {
  std::vector<RecordPlace> all;
  for (const MissingRecord& one : missing) {
    const bool may_come =
        one.reason == MissingRecord::no_answer || one.reason == MissingRecord::not_written || roles::is_passing({{one.reason}, {}});
    if ((answer || is_refused_as_gone()) && !may_come) all.push_back(one.place);
  }
  return all;
}

Result<roles::RecordResponse> ask_until_committed(RecordsClient& hospitals, const Identity& hospital, const roles::RecordRequest& request) {
  constexpr std::chrono::milliseconds soon{5}, longest{500};
  constexpr std::chrono::seconds patience{10};
  const auto end = std::chrono::steady_clock::now() + patience;
  for (auto wait = soon;; wait = std::min(2 * wait, longest)) {
    TRY(roles::RecordResponse response, hospitals.exchange(hospital, request));
    const auto* const refusal = std::get_if<Refusal>(&response);
    const bool is_early = refusal != nullptr && refusal->reason.value == name(Reject::emergency_not_committed);
    if (!is_early || std::chrono::steady_clock::now() > end) return response;
    std::this_thread::sleep_for(wait);
  }
}

Result<std::vector<ReceivedRecords>> ask_hospitals(DoctorSession& session, const std::vector<RecordsRequest>& requests,
                                                   const std::filesystem::path& out) {
  TRY(const Destination to, destination_at(session, out));
  Receiver receiver(session, to);
  std::vector<ReceivedRecords> received;
  received.reserve(requests.size());
  std::map<Identity, Failure> silent;
  for (const RecordsRequest& one : requests)
    received.push_back(receiver.receive(one, talk_to(session.hospitals(), session.med(), one, to, silent)));
  TRY_VOID(receiver.flush());
  return received;
}

Result<ReceivedRecords> receive_from_excerpt(DoctorSession& session, const RecordsRequest& request,
                                             std::span<const roles::ExcerptRecord> records, const std::filesystem::path& out) {
  TRY(const Destination to, destination_at(session, out));
  Talk talk;
  talk.answer.emplace();
  for (std::size_t i = 0; i < records.size(); ++i) {
    const WantedRecord& wanted = request.wanted.at(i);
    const std::filesystem::path stem = stem_of_record(to, request.hospital, wanted.place);
    Opened& arrived =
        talk.records.emplace_back(arrived_whole(CopyWriter(stem, to.key), records[i].head, records[i].emr.value, wanted.title));
    if (arrived) arrived->stem = stem;
  }
  look_up(session.med(), request, session.self().hospital(), talk);
  Receiver receiver(session, to);
  ReceivedRecords received = receiver.receive(request, std::move(talk));
  TRY_VOID(receiver.flush());
  return received;
}

Keepers::Line::Line(DoctorSession& session)
    : records([&session](const Identity& hospital) { return session.chains().network().records_of(hospital); },
              session.chains().member().credentials(), session.chains().addresses().records_relocator()),
      med(session.folder(), session.chains()) {}

Keepers::Keepers(DoctorSession& session, const std::vector<Identity>& hospitals) : session_(session) {
  for (const Identity& hospital : hospitals) {
    Line* const own = hospitals.size() > 1 ? &lines_.try_emplace(hospital, session).first->second : nullptr;
    (own != nullptr ? own->records : session.hospitals()).connect_ahead(hospital);
    (own != nullptr ? own->med : session.med()).connect_ahead(hospital);
  }
}

Result<std::vector<ReceivedRecords>> Keepers::ask(const std::vector<RecordsRequest>& requests, const std::filesystem::path& out) {
  if (lines_.empty()) return ask_hospitals(session_, requests, out);
  TRY(const Destination to, destination_at(session_, out));
  Receiver receiver(session_, to);
  std::vector<ReceivedRecords> received(requests.size());
  DoneTalks done;
  std::vector<std::jthread> threads;
  for (auto& keeper : lines_) {
    threads.emplace_back([&] {
      Line& line = keeper.second;
      std::map<Identity, Failure> silent;
      for (std::size_t i = 0; i < requests.size(); ++i) {
        if (requests[i].hospital == keeper.first) done.add(i, talk_to(line.records, line.med, requests[i], to, silent));
      }
    });
  }
  for (std::size_t left = requests.size(); left > 0; --left) {
    auto [i, talk] = done.next();
    received[i] = receiver.receive(requests[i], std::move(talk));
    // Who waits for a slow hospital knows what lies in the folder already.
    const std::size_t here = received[i].records.size(), all = requests[i].wanted.size();
    session_.tell(
        Message("{0}: {1} of {2} records are here"_t, {requests[i].hospital.name.value, std::to_string(here), std::to_string(all)}));
  }
  TRY_VOID(receiver.flush());
  return received;
}

}  // namespace caduceus
