#include "core/sup/message.h"

template struct caduceus::Codec<caduceus::sup::Message>;
