#include "http/page_server.h"

#include "http/page_responses.h"

namespace caduceus {

PageServer::PageServer(const std::filesystem::path& folder, PagePlace place, Language language)
    : place_(std::move(place)), language_(language), login_(folder, place_.table_key, random_) {}

Result<std::unique_ptr<PageServer>> PageServer::listen(const std::filesystem::path& folder, PagePlace place, Language language) {
  std::unique_ptr<PageServer> made(new PageServer(folder, std::move(place), language));
  const std::uint16_t port = made->place_.port;
  auto server = HttpServer::listen({"127.0.0.1", port, {}}, *made, made->place_.limits);
  if (!server) return failure(say(language, Phrase::page_port_taken, {std::to_string(port), server.error().message}));
  made->server_ = *std::move(server);
  made->address_ = "127.0.0.1:" + std::to_string(made->server_->port());
  TRY_VOID(made->login_.make_link("http://" + made->address_, made->place_.token));
  made->link_ = made->login_.link();
  return made;
}

void PageServer::start() {
  pages_->start();
  server_->start();
}

PageServer::~PageServer() {
  if (server_) server_->stop();
}

// Another site's page can send requests here, under a name of its own too, which leads to this computer. Its address is
// in Host or in Origin then.
bool PageServer::is_own_address(const HttpRequest& request) const {
  const std::string host(request.header("host")), origin(request.header("origin"));
  const std::string port = address_.substr(address_.find(':'));
  const bool is_proxy = !place_.name.empty() && host == place_.name;
  const bool is_ours = is_proxy || host == address_ || host == "localhost" + port || (port == ":80" && host + port == address_);
  return is_ours && (origin.empty() || origin == "http://" + host || (is_proxy && origin == "https://" + host));
}

tl::expected<std::uint64_t, HttpResponse> PageServer::admit(HttpRequest& request) {
  const Language language = asked_language(request, language_);
  const auto refused = [&](unsigned status, Phrase phrase) { return tl::unexpected(secured(problem(status, say(language, phrase)))); };
  const std::string_view path = request.path;
  if (path.empty()) return refused(400, Phrase::page_malformed);
  if (!is_own_address(request)) return refused(403, Phrase::page_foreign);
  if (request.only_looks() && path.starts_with("/open/")) return 0;
  if (login_.knows(request.header("cookie"))) return pages_->admit(request);
  if (path.starts_with("/api/") || path.starts_with("/content/")) return refused(401, Phrase::page_who_asks);
  return tl::unexpected(secured(how_to_get_in(request)));
}

HttpResponse PageServer::refuse(const HttpRequest& request, unsigned status) { return pages_->refuse(request, status); }

void PageServer::serve(HttpRequest request, std::function<void(HttpResponse)> answer) {
  if (request.path.starts_with("/open/")) return answer(secured(open_link(request)));
  pages_->serve(std::move(request), std::move(answer));
}

HttpResponse PageServer::open_link(const HttpRequest& request) {
  const bool is_right = request.method == "GET" && login_.is_link(std::string_view(request.path).substr(6));
  if (!is_right && !login_.knows(request.header("cookie"))) return how_to_get_in(request);
  HttpResponse response{303, {{"Location", "/"}}, {}, {}, false};
  if (!is_right) return response;
  if (const auto made = login_.make_link("http://" + address_); !made) return problem(507, made.error().message);
  response.headers.emplace_back("Set-Cookie", login_.new_cookie());
  return response;
}

}  // namespace caduceus
