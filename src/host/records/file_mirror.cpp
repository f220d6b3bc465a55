#include "host/records/file_mirror.h"

#include <iostream>

#include "core/roles/hospital/console_service.h"

namespace caduceus {

void FileMirror::start() {
  constexpr std::size_t files_a_second = 2000;  // about 1 % of a core
  if (folders_.hospital.empty()) return;
  update([this] { context_.after(std::chrono::seconds(1 + (files_ / files_a_second)), [this] { start(); }); });
}

void FileMirror::update(std::function<void()> then) {
  if (folders_.hospital.empty()) return then();
  waiting_.push_back(std::move(then));
  if (!is_scanning_) scan();
}

void FileMirror::update_for(const roles::AskConsole& ask, std::function<void()> then) {
  const auto question = decode<roles::ConsoleQuestion>(ask.question.value);
  const auto* const event = question ? std::get_if<roles::StaffEvent>(&*question) : nullptr;
  if (event == nullptr || event->kind != roles::StaffKind::change || event->outcome == roles::StaffOutcome::started) return then();
  update(std::move(then));
}

void FileMirror::scan() {
  is_scanning_ = true;
  context_.work([this](RecordContext::Worker& /*own*/) { return scanner_.scan(); },
                [this, callers = std::exchange(waiting_, {})](const FileChanges& changes) {
                  roles::WriteSet step = context_.step();
                  mirror_changes(step, changes);
                  if (const auto deleted = delete_ended_credentials(step, folders_); !deleted)
                    std::clog << "ALARM: a removed account or token is back after a restore: " + deleted.error().message + "\n";
                  files_ = scanner_.files();
                  is_scanning_ = false;
                  context_.write(step, [callers] {
                    for (const auto& then : callers) then();
                  });
                  if (!waiting_.empty() && !is_scanning_) scan();
                });
}

}  // namespace caduceus
