// One table says what a person can do with an open session: patient_operations(), doctor_operations(),
// desk_operations(). Each operation is a function that takes a session and an input, and returns a Report. The command
// line, the pages' API, its description and the pages' types are made from the table.
#pragma once

#include "client/operation/command.h"
#include "client/operation/report.h"

namespace caduceus {

// REQUIRES: S is a Session.
template <class S>
struct Operation {
  using Run = std::function<Result<Report>(S&)>;

  std::string name;  // the command's words: "grant", "biometrics enrol"
  std::string description;
  std::string example;  // without "caduceus"
  // Adds the options of one call to a command, and returns what runs with the values that they got.
  std::function<Run(const Command&)> begin;
};

// An Input has its options as members, and lists them in declare(Command).
template <class S, class Input, class Run>
[[nodiscard]] Operation<S> operation(std::string name, std::string description, std::string example, Run run) {
  return {std::move(name), std::move(description), std::move(example), [run](const Command& command) {
            auto input = std::make_shared<Input>();
            input->declare(command);
            return [run, input](S& session) { return session.said(run(session, *input)); };
          }};
}
template <class S, class Input>
[[nodiscard]] Operation<S> operation(std::string name, std::string description, std::string example,
                                     Result<Report> (*run)(S&, const Input&)) {
  return operation<S, Input, decltype(run)>(std::move(name), std::move(description), std::move(example), run);
}

// The input of an operation that takes nothing.
struct NoInput {
  void declare(const Command& /*command*/) {}
};

}  // namespace caduceus
