#include "client/patient/record_download.h"

#include "core/crypto/record_body.h"

namespace caduceus {

using namespace roles;
namespace pat = roles::patient;

Result<void> receive_own(Wallet& wallet, const pat::HeldRecord& record, const std::function<Result<void>(ByteView)>& take) {
  constexpr std::uint64_t parts_between_news = 16;  // of 1 MiB
  const pat::RecordName name = record.name();
  const auto visit = pat::visit_at(wallet.step(), name.hospital);
  if (!visit) return wallet.refused(Phrase::no_bytes, visit.error());
  const AskOwn asked{name.place, wallet.rng().bytes<32>()};
  TRY(const StreamedAnswer answer, wallet.hospitals().ask<StreamedAnswer>(name.hospital, asked));
  if (answer.sizes.items.size() != 1) return wallet.refused(Phrase::no_bytes, Reject::answer_records);

  const std::uint64_t size = answer.sizes.items.front();
  BodyOpener opener(own_record_key(visit->keys(), asked), size);
  const std::uint64_t parts = (size + AskPart::part_bytes - 1) / AskPart::part_bytes;
  for (std::uint32_t part = 0; part < parts; ++part) {
    if (part > 0 && part % parts_between_news == 0) {
      wallet.tell(wallet.say(Phrase::so_far_received, {std::to_string(part), std::to_string(parts)}));
    }
    TRY(const Part sealed, wallet.hospitals().ask<Part>(name.hospital, AskPart{answer.answer, 0, part}));
    SecretBytes opened;
    if (const auto added = opener.add(sealed.bytes.value, opened); !added) return wallet.refused(Phrase::no_bytes, added.error());
    TRY_VOID(take(opened.expose()));
  }
  if (!opener.finished()) return wallet.refused(Phrase::no_bytes, Reject::stream_truncated);
  if (opener.emr_hash() != record.notice.terms.record) return wallet.refused(Phrase::no_bytes, Reject::record_hash);
  return {};
}

}  // namespace caduceus
