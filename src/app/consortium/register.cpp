// Runs `caduceus register`: opens one's account on SUP, and checks that the account is one's own
// (client/network/registering.h).
#include "app/commands.h"
#include "app/language_option.h"
#include "app/node/query_options.h"
#include "app/show.h"
#include "client/network/registering.h"

namespace caduceus {
namespace {

struct RegisterOptions : QueryOptions, LanguageOption {
  std::string authority;
  void declare(const Command& command) {
    QueryOptions::declare(command);
    declare_language(command);
    command.add_option("--pkg", authority, "HOST:PORT of caduceus pkg serve, if the authority has issued your keys");
  }
};

Result<void> open_account(const RegisterOptions& options) {
  TRY(QueryContext asker, options.open());
  TRY(const OwnAccount account,
      register_member({options.directory, asker.member, asker.passphrase, options.authority, asker.genesis, asker.client},
                      Speaker(language_of(options.language))));
  show(options.json, {{"identity", options.say(Phrase::registered), to_string(account.identity)},
                      {"height", options.say(Phrase::in_block_of_height), account.opened.value()},
                      {"network", options.say(Phrase::network), to_hex(asker.genesis.network())}});
  return {};
}

}  // namespace

void add_register(const Command& app) {
  add_command<RegisterOptions>(
      app, "register", "open your account on SUP, and see that it is yours",
      "register --dir h1 --genesis genesis --pkg pkg.example:7000 --node h1=h1.example:7001 --node h2=h2.example:7001", open_account);
}

}  // namespace caduceus
