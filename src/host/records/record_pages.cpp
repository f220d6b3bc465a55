#include "host/records/record_pages.h"

#include "core/roles/hospital/file_ranking.h"
#include "core/roles/hospital/hidden_records.h"
#include "core/roles/hospital/hospital_deliveries.h"
#include "core/roles/hospital/hospital_progress.h"
#include "core/roles/hospital/hospital_records.h"
#include "core/roles/hospital/hospital_standings.h"
#include "core/roles/hospital/record_release.h"
#include "host/runtime/stored_value.h"

namespace caduceus {

roles::OwnOrder ranked_own_records(const roles::WriteSet& step, const Identity& hospital, const Identity& patient,
                                   const roles::AskOwnOrder& ask) {
  bool has_later = false;
  const Bytes first = ask.after ? encode(std::pair(patient, *ask.after)) : encode(patient);
  step.for_each_from(roles::records_by_place, encode(patient), first, [&](const auto& key, const TransactionHash& /*htxm*/) {
    has_later = ask.after != key.second;
    return !has_later;
  });
  roles::OwnOrder order{.lost_periods = roles::lost_periods_of(step)};
  order.standing = roles::patient_standing(step, patient);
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

Checked<roles::RecordNotice> read_notice(RecordContext& context, const roles::HeldRecord& record) {
  if (record.is_erased) return reject(Reject::record_erased);
  roles::RecordNotice notice{record.place, record.batch_size, record.terms, {}, record.title, record.media_type, record.size, {}};
  if (record.size <= roles::RecordNotice::most_inline) {
    TRY(const RecordBody body, context.read_whole(record.body, hash_of(record.terms), {}));
    notice.salt = body.head.salt;
    notice.emr.emplace().value.assign(body.emr.expose().begin(), body.emr.expose().end());
    return notice;
  }
  TRY(const auto reader, or_busy(context.records().read(record.body, hash_of(record.terms))));
  if (!reader) return reject(Reject::record_erased);
  notice.salt = reader->salt();
  return notice;
}

}  // namespace caduceus
