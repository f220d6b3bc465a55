// caduceus verify: whether a record is unchanged, by its receipt and a genesis, without asking anybody.
#include <nlohmann/json.hpp>

#include "app/commands.h"
#include "app/terminal.h"
#include "client/network/receipt_file.h"
#include "client/operation/origin_output.h"
#include "core/roles/records/record_origin.h"
#include "host/store/public_file.h"

namespace caduceus {
namespace {

using med::ReceiptPart;
using med::ReceiptStanding;

constexpr std::size_t longest_file = std::size_t{64} << 20U;  // of the longest record, twice as long as that, with room

struct VerifyReceiptOptions : LanguageOption {
  std::filesystem::path receipt;
  std::filesystem::path genesis;
  bool json = false;

  void declare(const Command& command) {
    command.add_option("receipt", receipt, "The receipt file that the patient saved"_t).required();
    command.add_option("--genesis", genesis, "The consortium's genesis file, which is the only trusted input"_t).required();
    declare_language(command);
    command.add_flag("--json", json, "Print one JSON object"_t);
  }
};

// REQUIRES: the receipt has an anchor, which holds.
std::vector<std::string> signers_of_receipt(const sup::Genesis& genesis, const med::Receipt& receipt) {
  return med::committees_of(genesis.committees(), receipt).value().newest().names_of(receipt.anchor->qc.signers);
}

// Says what each part shows, as people read it: from the record up to who signed.
class ReceiptWords {
 public:
  ReceiptWords(const LanguageOption& options, const sup::Genesis& genesis) : options_(options), genesis_(genesis) {}

  [[nodiscard]] std::string what_holds(const med::Receipt& receipt, ReceiptStanding standing, ReceiptPart part) const {
    const std::string height = std::to_string(receipt.block.height.value());
    switch (part) {
      case ReceiptPart::record: return say("the record: its hash, with the salt, is the one in the block"_t);
      case ReceiptPart::proof:
        if (const auto origin = author_in_words(language_of(options_.language), roles::origin_of(receipt.terms.doctor)); !origin.empty()) {
          return say("the inclusion proof: the record is in this block, signed in by {1}. {0}"_t,
                     {origin, receipt.terms.hospital.name.value});
        }
        return say("the inclusion proof: the record is in this block, by {0}, stored at {1}"_t,
                   {receipt.terms.doctor.name.value, receipt.terms.hospital.name.value});
      case ReceiptPart::block: return say("the block: {0}, of {1}, has its proof of work"_t, {height, to_text(receipt.block.time)});
      case ReceiptPart::above:
        if (standing == ReceiptStanding::lost) return say("the chain: another block {0} is confirmed"_t, {height});
        if (!receipt.in_chain.empty()) return say("the chain: it is one of the confirmed blocks"_t);
        if (receipt.above.empty()) return say("the chain: it is the confirmed block itself"_t);
        return say("the chain: {0} more blocks lead from it to the confirmed one"_t, {std::to_string(receipt.above.size())});
      default: break;
    }
    if (!receipt.anchor) return say("the hospitals: none has confirmed this block yet"_t);
    const SupHeader& sblock = receipt.anchor->block;
    const std::string names = ShownValue(signers_of_receipt(genesis_, receipt)).text();
    return say("the hospitals: {0} signed block {1} of their chain, which confirms the public chain up to block {2}"_t,
               {names, std::to_string(sblock.height.value()), std::to_string(sblock.roots.anchor_height.value())});
  }

  [[nodiscard]] std::string what_fails(ReceiptPart part) const {
    switch (part) {
      case ReceiptPart::file: return say("this is not a receipt, or it is incomplete"_t);
      case ReceiptPart::version: return say("the receipt has a newer format: upgrade this program"_t);
      case ReceiptPart::epoch: return say("the receipt was signed by a committee that this program does not know: upgrade it"_t);
      case ReceiptPart::network: return say("the receipt and this genesis belong to different consortia"_t);
      case ReceiptPart::anchor: return say("the hospitals did not sign this"_t);
      case ReceiptPart::block: return say("the block was changed, or has no proof of work"_t);
      case ReceiptPart::above: return say("the blocks do not lead to the one that the hospitals confirmed"_t);
      case ReceiptPart::proof: return say("the record is not in this block"_t);
      case ReceiptPart::record: return say("the record was changed, or its salt"_t);
    }
    return "";
  }

 private:
  [[nodiscard]] std::string say(Wording phrase, std::initializer_list<std::string> with = {}) const { return options_.say(phrase, with); }

  const LanguageOption& options_;
  const sup::Genesis& genesis_;
};

// Adds a line for each part: what holds, what does not, and what rests on that.
void add_steps(const LanguageOption& options, const ReceiptWords& words, const med::Receipt& receipt,
               const tl::expected<ReceiptStanding, med::ReceiptFault>& outcome, Report& report) {
  for (const auto& [part, title] : {std::pair{ReceiptPart::record, "the record"_t},
                                    {ReceiptPart::proof, "the inclusion proof"_t},
                                    {ReceiptPart::block, "the block"_t},
                                    {ReceiptPart::above, "the chain"_t},
                                    {ReceiptPart::anchor, "the hospitals"_t}}) {
    if (part == ReceiptPart::above && !receipt.anchor) continue;
    if (outcome || part < outcome.error().part) {
      const bool is_there = part != ReceiptPart::anchor || receipt.anchor;
      report.say((is_there ? "✓ " : "– ") + words.what_holds(receipt, outcome.value_or(ReceiptStanding::confirmed), part));
    } else if (part == outcome.error().part) {
      report.say("✗ " + words.what_fails(part) + " (" + std::string(name(outcome.error().reason)) + ")");
    } else {
      report.say("– " + options.say("{0}: not checked, since it depends on a check that failed"_t, {options.say(title)}));
    }
  }
}

void add_facts(const sup::Genesis& genesis, const med::Receipt& receipt, Report& report) {
  report.add({"record", "", to_hex(hash_of(receipt.terms))});
  report.add({"doctor", "", to_string(receipt.terms.doctor)});
  report.add({"origin", "", RecordOriginName(roles::origin_of(receipt.terms.doctor)).text()});
  report.add({"hospital", "", to_string(receipt.terms.hospital)});
  report.add({"written", "", receipt.terms.written});
  report.add({"height", "", receipt.block.height.value()});
  report.add({"block", "", to_hex(mblock_hash(receipt.block))});
  if (!receipt.anchor) return;
  report.add({"sblock_height", "", receipt.anchor->block.height.value()});
  report.add({"confirmed", "", receipt.anchor->block.time});
  report.add({"signers", "", signers_of_receipt(genesis, receipt)});
}

Result<void> verify_receipt(const VerifyReceiptOptions& options) {
  TRY(const auto genesis, load<sup::Genesis>(options.genesis, "a genesis"_t));
  TRY(const SecretBytes text, read_whole(options.receipt, longest_file));
  const CheckedReceipt parsed = parse_receipt(as_text(text.expose()), genesis.network());
  const auto outcome = parsed ? check_receipt(genesis, *parsed) : tl::unexpected(parsed.error());

  const ReceiptWords words(options, genesis);
  Report report{{"network", "", to_hex(genesis.network())},
                {"standing", "", outcome ? med::name(*outcome) : "refused"},
                {"refused", "", outcome ? "" : med::name(outcome.error().part)},
                {"reason", "", outcome ? "" : name(outcome.error().reason)}};
  // What a refused receipt says is nobody's word.
  if (outcome) add_facts(genesis, *parsed, report);
  if (parsed) add_steps(options, words, *parsed, outcome, report);
  if (!outcome) {
    report.missing = Message("This receipt proves nothing: {0}"_t, {words.what_fails(outcome.error().part)});
  } else if (*outcome == ReceiptStanding::confirmed) {
    report.say(options.say("The record is unchanged since the hospitals confirmed it, {0}."_t, {to_text(parsed->anchor->block.time)}));
  } else {
    report.missing =
        *outcome == ReceiptStanding::open
            ? "The record is unchanged, but its block is not final yet. Only a newer receipt can show whether the block stayed on the chain."_t
            : "The record is unchanged, but its block was dropped from the chain: this receipt does not show that the record is on the chain. Ask for a newer one."_t;
  }
  return show_report(options, options.json, report);
}

}  // namespace

void add_verify(const Command& app) {
  add_command<VerifyReceiptOptions>(app, "verify",
                                    "Verify from its receipt that a record is unchanged, offline and without trusting any one hospital"_t,
                                    "verify record.receipt --genesis genesis", verify_receipt);
}

}  // namespace caduceus
