// Gets the bytes of a patient's record, and the name of its file (own_records.h).
#include "client/operation/file_names.h"
#include "client/operation/report.h"
#include "client/patient/records/own_records.h"
#include "client/patient/records/patient_summary.h"
#include "client/patient/session/own_entry.h"
#include "core/crypto/answer.h"
#include "core/roles/patient/records/document_copies.h"
#include "host/store/durable_file.h"

namespace caduceus {
namespace {

using namespace roles;
namespace pat = roles::patient;

Result<RecordContent> content_of_file(const std::filesystem::path& file) {
  constexpr std::size_t longest_file = std::size_t{1} << 30U;
  TRY(const SecretBytes bytes, read_whole(file, longest_file));
  const ByteView all = bytes.expose();
  std::error_code ignored;
  if (file.native().ends_with(".zip")) std::filesystem::remove(file, ignored);  // An export is not encrypted, so it is handed over once.
  return RecordContent{"application/octet-stream", file.filename().string(), {all.begin(), all.end()}};
}

// A name with a folder in it, or a link to elsewhere, is no file of a page.
bool is_received(const Wallet& wallet, const std::string& name) {
  std::error_code ignored;
  return !name.empty() && std::filesystem::path(name).filename() == name &&
         std::filesystem::symlink_status(wallet.received() / name, ignored).type() == std::filesystem::file_type::regular;
}

}  // namespace

std::string record_file_name(std::string_view date, std::string_view hospital, std::string_view place, std::string_view title,
                             std::string_view media_type) {
  return harmless_file_name(std::string(date) + " " + std::string(hospital) + " " + std::string(place) + " " + std::string(title),
                            media_type);
}

Result<void> receive_own(Wallet& wallet, const pat::HeldRecord& record, const std::function<Result<void>(ByteView)>& take) {
  constexpr std::uint64_t parts_between_news = 16;  // of 1 MiB
  const pat::RecordName name = record.name();
  const auto visit = pat::visit_at(wallet.step(), name.hospital);
  if (!visit) return failure("the record was not received"_t, visit.error());
  const AskOwn asked{name.place, wallet.rng().bytes<32>()};
  TRY(const StreamedAnswer answer, wallet.hospitals().ask(name.hospital, asked));
  if (answer.sizes.items.size() != 1) return failure("the record was not received"_t, Reject::answer_records);

  const std::uint64_t size = answer.sizes.items.front();
  BodyOpener opener(own_record_key(visit->keys(), asked), size);
  const std::uint64_t parts = (size + AskPart::part_bytes - 1) / AskPart::part_bytes;
  for (std::uint32_t part = 0; part < parts; ++part) {
    if (part > 0 && part % parts_between_news == 0) {
      wallet.tell(Message("{0} of {1} MB received"_t, {std::to_string(part), std::to_string(parts)}));
    }
    TRY(const Part sealed, wallet.hospitals().ask(name.hospital, AskPart{answer.answer, 0, part}));
    SecretBytes opened;
    if (const auto added = opener.add(sealed.bytes.value, opened); !added) return failure("the record was not received"_t, added.error());
    TRY_VOID(take(opened.expose()));
  }
  if (!opener.finished()) return failure("the record was not received"_t, Reject::stream_truncated);
  if (opener.emr_hash() != record.notice.terms.record) return failure("the record was not received"_t, Reject::record_hash);
  return {};
}

std::string saved_number(const WriteSet& step, const pat::HeldRecord& record) {
  return may_be_parents_wallet(step) ? to_hex(record.htxm()).substr(0, 12) : to_string(record.notice.place);
}

std::string file_name_of(const pat::HeldRecord& record, std::string_view number) {
  const roles::RecordNotice& notice = record.notice;
  return record_file_name(to_text(notice.terms.written).substr(0, 10), short_name(notice.terms.hospital), number, notice.title.value,
                          notice.media_type.value);
}

Result<RecordContent> content_of(Wallet& wallet, const std::string& what) {
  if (what == summary_document) return summary_content(wallet);
  if (is_received(wallet, what)) return content_of_file(wallet.received() / what);
  TRY(const pat::HeldRecord record, find_record(wallet, what));
  RecordContent content{record.notice.media_type.value, file_name_of(record, saved_number(wallet.step(), record)), {}};
  if (auto bytes = pat::bytes_on_device(wallet.step(), record.htxm())) {
    content.bytes = *std::move(bytes);
    return content;
  }
  if (record.erased) return failure("the record was not received"_t, Reject::record_erased);
  const auto too_long = [&] {
    return failure("{0} is longer than {1} MB: save it with caduceus patient read --record {0} --out FILE"_t,
                   {to_string(record.name()), std::to_string(longest_shown >> 20U)});
  };
  if (record.notice.size > longest_shown) return too_long();
  TRY_VOID(receive_own(wallet, record, [&](ByteView bytes) -> Result<void> {
    if (content.bytes.size() + bytes.size() > longest_shown) return too_long();
    content.bytes.insert(content.bytes.end(), bytes.begin(), bytes.end());
    return {};
  }));
  return content;
}

}  // namespace caduceus
