// Answers the requests about renewed licences and late records (core/roles/hospital/hospital_renewals.h).
#pragma once

#include "host/records/record_context.h"

namespace caduceus {

void serve_renewal(RecordContext& context, const RecordCall& call, const roles::OfferLicence& offer);
void serve_renewal(RecordContext& context, const RecordCall& call, const roles::AskRenewals& ask);
void serve_renewal(RecordContext& context, const RecordCall& call, const roles::SignAgain& request);

}  // namespace caduceus
