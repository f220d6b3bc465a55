#include "host/records/record_vault.h"

#include "host/records/record_admin.h"
#include "host/records/record_comparisons.h"

namespace caduceus {

struct RecordVault::Parts {
  Parts(RecordContext& shared, RecordLetters& letters, std::function<bool()> has_room)
      : context(shared), slots(shared, std::move(has_room)), comparisons(shared, slots, letters) {}

  void on(const RecordCall& call, roles::KeepSlot keep) { slots.on(call, std::move(keep)); }
  void on(const RecordCall& call, const roles::AskSlot& ask) { slots.on(call, ask); }
  void on(const RecordCall& call, roles::BringSlot bring) { slots.on(call, std::move(bring)); }
  void on(const RecordCall& call, roles::BeginComparison begin) { comparisons.on(call, std::move(begin)); }
  void on(const RecordCall& call, roles::FinishComparison finish) { comparisons.on(call, std::move(finish)); }
  void on(const RecordCall& call, const roles::AskOpenings& ask) {
    if (call.caller.role != Role::patient) return context.refuse(call, Reject::caller_other);
    answer_accesses(context, call, ask.after);
  }

  RecordContext& context;
  RecordSlots slots;
  RecordComparisons comparisons;
};

RecordVault::RecordVault(RecordContext& context, RecordLetters& letters, std::function<bool()> has_room)
    : context_(context), parts_(std::make_unique<Parts>(context, letters, std::move(has_room))) {}

RecordVault::~RecordVault() = default;

void RecordVault::start() { parts_->slots.watch(); }

void RecordVault::on(RecordCall call, roles::AskVaultHolder ask) {
  context_.work([ask = std::move(ask)](RecordContext::Worker& /*own*/) { return decode<roles::VaultRequest>(ask.message.value); },
                [this, call = std::move(call)](Checked<roles::VaultRequest> request) {
                  if (!request) return context_.refuse(call, request.error());
                  std::visit([&](auto& one) { parts_->on(call, std::move(one)); }, *request);
                });
}

}  // namespace caduceus
