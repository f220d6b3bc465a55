#include "core/chain/committee.h"

namespace caduceus {

Checked<void> Codec<SignaturePart>::read(Reader& reader, SignaturePart& part) {
  part = {};
  Reader ahead = reader;
  Byte count = 0;
  TRY_VOID(caduceus::read(ahead, count));
  if (count == 0 || count > SignaturePart::most_listed) return caduceus::read(reader, part.point);
  reader = ahead;
  part.list.resize(count);
  for (Ed25519Signature& one : part.list) TRY_VOID(caduceus::read(reader, one));
  return {};
}

}  // namespace caduceus
