//go:build php

/* The status of a page's answer. A script can name it in four ways, and they rank as under php-fpm
 * behind nginx (RFC 3875, 6.3): a status line, the header Status, the response code, and Location. */
#ifdef POGO_STATIC
#include "base.h"

#include "interrupt.h"
#include "status.h"

#include <syslog.h>

#define INVALID 0 /* a status that no answer can have */

static int (*go_send_headers)(sapi_headers_struct *);

/* The value of the header if it has that name, which is given with its colon. Otherwise NULL. */
static const char *value_of(const sapi_header_struct *header, const char *name, size_t len) {
  return header->header_len >= len && !strncasecmp(header->header, name, len) ? header->header + len : NULL;
}

/* The value of the first header of that name, or NULL. */
static const char *find(const char *name, size_t len) {
  for (zend_llist_element *e = SG(sapi_headers).headers.head; e; e = e->next) {
    const char *value = value_of((sapi_header_struct *)e->data, name, len);
    if (value) return value;
  }
  return NULL;
}

/* Reads "404" or "404 Not Found". A status below 200 cannot end an answer. */
static int parse(const char *text) {
  text += strspn(text, " \t");
  int status = strspn(text, "0123456789") == 3 ? atoi(text) : INVALID;
  return status >= 200 ? status : INVALID;
}

/* The text that names the status, or NULL if only the response code does. php-fpm ignores a status
 * line while the code is 200. */
static const char *status_text(void) {
  const char *line = SG(sapi_headers).http_status_line;
  const char *rest = line && SG(sapi_headers).http_response_code != 200 ? strchr(line, ' ') : NULL;
  return rest ? rest : find(ZEND_STRL("Status:"));
}

/* Hands the head to FrankenPHP, which takes the status from PHP's globals. The script sees no change. */
static int send_head(int status, sapi_headers_struct *headers) {
  char *line = SG(sapi_headers).http_status_line;
  int code = SG(sapi_headers).http_response_code;

  SG(sapi_headers).http_status_line = NULL;
  SG(sapi_headers).http_response_code = status;
  int result = go_send_headers(headers);
  SG(sapi_headers).http_status_line = line;
  SG(sapi_headers).http_response_code = code;
  return result;
}

/* No client gets Status, which is meant for the server, or an empty Content-Type, which asks for none. */
static bool is_withheld(const sapi_header_struct *header) {
  const char *type = value_of(header, ZEND_STRL("Content-Type:"));
  return type ? !*type : value_of(header, ZEND_STRL("Status:")) != NULL;
}

static int send_for_client(int status, sapi_headers_struct *headers) {
  zend_llist_element *withheld = headers->headers.head;
  while (withheld && !is_withheld((sapi_header_struct *)withheld->data)) withheld = withheld->next;
  if (!withheld) {
    return send_head(status, headers);
  }

  sapi_headers_struct rest = {0};
  zend_llist_init(&rest.headers, sizeof(sapi_header_struct), NULL, false);
  for (zend_llist_element *e = headers->headers.head; e; e = e->next) {
    if (!is_withheld((sapi_header_struct *)e->data)) {
      zend_llist_add_element(&rest.headers, e->data);
    }
  }

  int result = send_head(status, &rest);
  zend_llist_destroy(&rest.headers);
  return result;
}

/* Answers 502 without the page's headers and body, as nginx does. */
static int refuse(const char *text) {
  char message[200];
  snprintf(message, sizeof message, "a page is answered with 502: its status \"%.60s\" is not a number from 200 to 999",
           text + strspn(text, " \t"));
  sapi_module.log_message(message, LOG_ERR);

  sapi_headers_struct none = {0};
  SG(request_info).headers_only = true;
  return send_head(502, &none);
}

static int on_send_headers(sapi_headers_struct *headers) {
  if (POGO_G(worker).active) {
    return go_send_headers(headers);
  }

  int status = SG(sapi_headers).http_response_code;
  bool hints = status >= 100 && status < 200; /* headers_send(103): the answer comes later */
  const char *text = hints ? NULL : status_text();
  if (!hints && pogo_page_overdue_ms() >= 0) {
    status = 504;
  } else if (text) {
    status = parse(text);
    if (status == INVALID) return refuse(text);
  } else if (status == 200 && find(ZEND_STRL("Location:"))) {
    status = 302;
  }
  return send_for_client(status, headers);
}

/* After a fatal error, PHP says 500 only when it displays no errors, and 200 otherwise. */
void pogo_status_fatal(void) {
  bool in_page = SG(sapi_started) && !POGO_G(worker).active;
  if (in_page && !SG(headers_sent) && SG(sapi_headers).http_response_code == 200) {
    sapi_header_op(SAPI_HEADER_DELETE, &(sapi_header_line){.line = "Status", .line_len = strlen("Status")});
    sapi_header_op(SAPI_HEADER_SET_STATUS, (void *)(zend_intptr_t)500);
  }
}

void pogo_status_rinit(void) {
  if (sapi_module.send_headers != on_send_headers) {
    go_send_headers = sapi_module.send_headers;
    sapi_module.send_headers = on_send_headers;
  }
}
#endif
