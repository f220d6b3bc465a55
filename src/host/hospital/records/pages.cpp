#include "host/hospital/records/pages.h"

#include "core/roles/hospital/consent/erased_stops.h"
#include "core/roles/hospital/lifecycle/standings.h"
#include "core/roles/hospital/patients/missing_care.h"
#include "core/roles/hospital/records/feeds.h"
#include "core/roles/hospital/records/file_ranking.h"
#include "core/roles/hospital/records/holds.h"
#include "core/roles/hospital/records/mail_limit.h"
#include "core/roles/hospital/restore/progress.h"
#include "host/formats/current_reading.h"
#include "host/hospital/mail/record_letters.h"
#include "host/runtime/stored_value.h"

namespace caduceus {
namespace {

struct PagedRecord {
  std::optional<roles::HeldRecord> held;  // nothing: the patient has no record with this number
  std::optional<roles::ErasureReceipt> erased;
};

roles::OwnOrder ranked_own_records(const roles::WriteSet& step, const Identity& hospital, const Identity& patient,
                                   const roles::AskOwnOrder& ask) {
  bool has_later = false;
  const Bytes first = ask.after ? encode(std::pair(patient, *ask.after)) : encode(patient);
  step.for_each_from(roles::records_by_place, encode(patient), first, [&](const auto& key, const TransactionHash& /*htxm*/) {
    has_later = ask.after != key.second;
    return !has_later;
  });
  roles::OwnOrder order{.lost_periods = roles::lost_periods_of(step)};
  order.standing = roles::shown_standing(step, patient);
  order.damaged = roles::titles_of_damaged(step, patient);
  order.holds = roles::hold_news_of(step, patient);
  if (!has_later) return order;
  const roles::PatientFile file(step, hospital, patient);
  for (const clinical::Ranked& one : roles::rank_file(file, [&](std::size_t i) { return !file.records()[i].hold.mark.is_held(); })) {
    const RecordPlace& place = file.records()[one.record].place;
    if (file.records()[one.record].is_hidden || file.records()[one.record].damage) continue;
    if (ask.after >= place || order.records.items.size() == roles::OwnOrder::most) continue;
    order.records.items.push_back(place);
    if (is_urgent(one.rank)) order.urgent = static_cast<std::uint32_t>(order.records.items.size());
  }
  return order;
}

// Finds as many of the records as fit into a page, and logs those whose content is to leave.
std::vector<PagedRecord> plan_own_page(roles::WriteSet& step, const Identity& patient, const roles::AskOwnPage& ask, Time now) {
  std::vector<PagedRecord> all;
  std::uint64_t bytes = 0;
  for (const RecordPlace& place : ask.records.items) {
    if (bytes >= roles::OwnPage::full) break;
    PagedRecord& one = all.emplace_back();
    const auto htxm = step.get(roles::records_by_place, {patient, place});
    if (!htxm || !roles::may_reach_wallet(step, *htxm)) continue;
    const roles::HeldRecord& record = one.held.emplace(step.get(roles::held_records, *htxm).value());
    if (record.note.value) bytes += encode(*record.note.value).size();
    if (record.is_erased) {
      one.erased = step.get(roles::erasure_receipts, *htxm);
    } else if (record.size <= roles::RecordNotice::most_inline) {
      bytes += record.size;
      roles::AccessLog(step).add(patient, roles::SentToPatient{{*htxm, place}}, now);
    }
  }
  return all;
}

// Reads them on a worker. A slow blob store gives a shorter page.
roles::OwnPage read_own_page(RecordContext& context, std::span<const PagedRecord> records) {
  constexpr std::uint64_t longest = 4000;  // ms
  const Time begun = context.now();
  roles::OwnPage page;
  for (const PagedRecord& one : records) {
    if (distance(begun, context.now()) > longest) break;
    ++page.answered;
    if (!one.held) continue;
    if (one.erased) {
      page.contents.items.emplace_back(*one.erased);
    } else {
      auto notice = read_notice(context, *one.held);
      if (!notice) continue;
      page.contents.items.emplace_back(*std::move(notice));
    }
    if (const auto& note = one.held->note.value) page.contents.items.emplace_back(roles::NotedRecord{hash_of(one.held->terms), *note});
  }
  return page;
}

}  // namespace

Checked<void> RecordPages::on(const RecordCall& call, const roles::AskOwnOrder& ask) {
  const auto give = [this, call, ask](bool /*is_analysed*/) {
    roles::WriteSet step = context_.step();
    roles::set_loads_pages(step, call.caller);
    roles::OwnOrder ranked = ranked_own_records(step, context_.self(), call.caller, ask);
    ranked.condition = {!context_.journal().outlives_disk(), roles::feed_silence(step, context_.now())};
    context_.commit(call, step, roles::response_with(std::move(ranked)));
  };
  roles::holds_await_analysis(context_.step(), call.caller) ? analyses_.run(call.caller, RecordAnalyses::patience, give) : give(true);
  return {};
}

Checked<void> RecordPages::on(const RecordCall& call, const roles::AskOwnPage& ask) {
  roles::WriteSet step = context_.step();
  const auto records = std::make_shared<std::vector<PagedRecord>>(plan_own_page(step, call.caller, ask, context_.now()));
  context_.commit_then(call, step, [this, link = call.link, records, nonce = ask.nonce](Rng& random) {
    const SecretKey key = roles::own_record_key(link->agreement.keys(), {catalogue_place, nonce});
    const SecretBytes page = encode_secret(read_own_page(context_, *records));
    return roles::response_with(roles::RawBytes{seal(key, as_bytes(roles::OwnPage::associated), page.expose(), random)});
  });
  return {};
}

Checked<void> RecordPages::on(const RecordCall& call, const roles::AskErased& /*ask*/) {
  const auto read_file = [this, call] { return roles::PatientFile(context_.step(), context_.self(), call.caller); };
  const auto give = [this, call](const roles::PatientFile& file) {
    roles::WriteSet step = context_.step();
    context_.commit(call, step, roles::response_with(roles::list_erased_records(file)));
  };
  if (const roles::PatientFile file = read_file(); !roles::erased_stops_await_analysis(file)) {
    give(file);
  } else {
    analyses_.run(call.caller, RecordAnalyses::patience, [give, read_file](bool /*is_analysed*/) { give(read_file()); });
  }
  return {};
}

Checked<void> RecordPages::on(const RecordCall& call, const roles::AskReading& ask) {
  using roles::SealedReading;
  roles::WriteSet step = context_.step();
  TRY(const auto record, roles::record_for_wallet(step, call.caller, ask.place));
  if (record.second.size > SealedReading::most_text) return reject(Reject::too_long);
  if (!reading_budget_.take(to_string(call.caller), record.second.size, context_.now())) return reject(Reject::hospital_busy);
  roles::AccessLog(step).add(call.caller, roles::SentToPatient{{record.first, ask.place}}, context_.now());
  const auto read = [this, link = call.link, ask, htxm = record.first, body = record.second.body]() -> Checked<SealedReading> {
    TRY(const RecordBody whole, context_.read_whole(body, htxm, {}));
    const std::string_view stored = as_text(whole.emr.expose());
    const std::string text = formats::current_reading(std::string(stored));
    SealedReading reading{clinical::derivation_version};
    if (text != stored && text.size() <= SealedReading::most_text) {
      const SecretKey key = roles::own_record_key(link->agreement.keys(), {ask.place, ask.nonce});
      reading.sealed.value = seal(key, as_bytes(SealedReading::associated), as_bytes(text), context_.random());
    }
    return reading;
  };
  context_.write(step, [this, call, read] {
    context_.work_slowly(SlowLane::readings, read, [this, call](const Checked<SealedReading>& reading) {
      reading ? context_.answer(call, roles::response_with(*reading)) : context_.refuse(call, reading.error());
    });
  });
  return {};
}

}  // namespace caduceus
