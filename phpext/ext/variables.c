//go:build php

/* The variables of a page's request, and the environment, as php-fpm shows them: in $_SERVER, $_ENV,
 * getenv, filter_input and getallheaders.
 *
 * Only $_SERVER is built from the request. The others read PHP's own copy of it, which a script's
 * writes do not reach, and only when they are called. So a page pays for what it uses. No variable
 * of a request enters the environment of the process, which child processes inherit. */
#ifdef POGO_STATIC
#include "base.h"

#include "added.h"
#include "page.h"
#include "variables.h"

#include <php_variables.h>
#include <unistd.h>

/* FrankenPHP's. */
extern HashTable *main_thread_env; /* the environment at the start; $_SERVER shares its strings */
extern bool should_filter_var;     /* filter.default is set, so the filter extension gets each variable */
void frankenphp_register_variable_safe(char *name, char *value, size_t len, zval *array);

/* ---- $_SERVER ---- */

/* WordPress offers its pretty permalinks only on servers that it knows by name. With nginx it
 * expects every path to reach index.php, and writes no .htaccess. */
#define SOFTWARE "FrankenPHP (pogod, like nginx)"

/* A variable that is the same in each request. */
typedef struct {
  zend_string *name;
  zval value;
} constant;

static constant software, redirect_status, role, remote_user;
static zend_string *https, *http_host;
static void (*go_variables)(zval *);

static constant new_constant(const char *name, const char *value) {
  constant c = {.name = zend_string_init_interned(name, strlen(name), true)};
  ZVAL_INTERNED_STR(&c.value, zend_string_init_interned(value, strlen(value), true));
  return c;
}

/* FrankenPHP sets a variable to "" where nginx leaves it out, and so lets the environment show through.
 * Many pages use isset($_SERVER['HTTPS']) to decide how their links begin. */
static void drop_if_empty(HashTable *server, zend_string *name) {
  zval *said = zend_hash_find(server, name);
  if (!said || Z_TYPE_P(said) != IS_STRING || Z_STRLEN_P(said)) {
    return;
  }

  zval *inherited = zend_hash_find(main_thread_env, name);
  if (inherited) {
    zend_hash_update(server, name, inherited);
  } else {
    zend_hash_del(server, name);
  }
}

static void on_variables(zval *array) {
  go_variables(array);
  if (pogo_in_page() || SG(request_info).content_length == POGO_JOB_REQUEST) {
    for (pogo_added *v = pogo_added_variables(); v; v = v->next) {
      frankenphp_register_variable_safe(v->name, v->value, v->len, array);
    }
  }

  HashTable *server = Z_ARRVAL_P(array);
  drop_if_empty(server, https);
  if (pogo_in_page()) {
    drop_if_empty(server, http_host);
    zend_hash_update(server, software.name, &software.value);
    zend_hash_add(server, redirect_status.name, &redirect_status.value);
    zend_hash_add(server, role.name, &role.value);
    zend_hash_add(server, remote_user.name, &remote_user.value);
  }
}

void pogo_web_variables(sapi_module_struct *module) {
  if (module->register_server_variables && module->register_server_variables != on_variables) {
    go_variables = module->register_server_variables;
    module->register_server_variables = on_variables;
  }
}

/* ---- which of them come from the request ---- */

/* $_SERVER as the request brought it. It is empty outside of a request, and once PHP has freed it. */
static const HashTable *server_variables(void) {
  if (!pogo_in_page() || (EG(flags) & EG_FLAGS_IN_RESOURCE_SHUTDOWN)) {
    return &zend_empty_array;
  }

  zend_is_auto_global(ZSTR_KNOWN(ZEND_STR_AUTOGLOBAL_SERVER));
  zval *server = &PG(http_globals)[TRACK_VARS_SERVER];
  return Z_TYPE_P(server) == IS_ARRAY ? Z_ARRVAL_P(server) : &zend_empty_array;
}

/* Whether nginx would send this entry of $_SERVER. The others are the environment's, or PHP's own. */
static bool is_sent(const char *name, size_t len, const zval *value) {
  if (Z_TYPE_P(value) != IS_STRING || !strncmp(name, ZEND_STRL("PHP_")) || !strcmp(name, "HTTP_PROXY")) {
    return false;
  }
  zval *inherited = zend_hash_str_find(main_thread_env, name, len);
  return !inherited || Z_STR_P(inherited) != Z_STR_P(value);
}

/* ---- getenv, putenv and $_ENV ---- */

/* FrankenPHP replaces both functions with a private copy of the environment, which no child process sees. Pages get
 * PHP's own back, whose changes end with the script. The scripts of workers and pools read FrankenPHP's copy, which
 * has their key env (host.c), and write to both. */
static zif_handler php_getenv_handler, php_putenv_handler, go_getenv_handler, go_putenv_handler;
static char *(*go_getenv)(const char *, size_t);
static void (*go_import)(zval *);

static ZEND_NAMED_FUNCTION(getenv_in_host) {
  (POGO_G(worker).active ? go_getenv_handler : php_getenv_handler)(INTERNAL_FUNCTION_PARAM_PASSTHRU);
}

static ZEND_NAMED_FUNCTION(putenv_in_host) {
  php_putenv_handler(INTERNAL_FUNCTION_PARAM_PASSTHRU);
  if (POGO_G(worker).active && Z_TYPE_P(return_value) == IS_TRUE) {
    go_putenv_handler(INTERNAL_FUNCTION_PARAM_PASSTHRU);
  }
}

/* PHP's getenv asks here first, and then the process. */
static char *on_getenv(const char *name, size_t len) {
  if (POGO_G(worker).active) {
    return go_getenv ? go_getenv(name, len) : NULL;
  }
  zval *value = zend_hash_str_find(server_variables(), name, len);
  return value && is_sent(name, len, value) ? Z_STRVAL_P(value) : NULL;
}

/* Fills $_ENV, or the result of getenv(). */
static void on_import(zval *array) {
  if (SG(request_info).content_length == POGO_JOB_REQUEST) {
    go_import(array);
    return;
  }

  for (char **entry = environ; entry && *entry; entry++) {
    const char *is = strchr(*entry, '=');
    if (is && is != *entry) add_assoc_string_ex(array, *entry, (size_t)(is - *entry), is + 1);
  }
  if (POGO_G(serving) && array == &PG(http_globals)[TRACK_VARS_ENV]) {
    return; /* a worker's $_ENV outlives the request */
  }

  zend_string *name;
  zval *value;
  ZEND_HASH_FOREACH_STR_KEY_VAL((HashTable *)server_variables(), name, value) {
    if (name && is_sent(ZSTR_VAL(name), ZSTR_LEN(name), value)) {
      Z_TRY_ADDREF_P(value);
      zend_hash_update(Z_ARRVAL_P(array), name, value);
    }
  } ZEND_HASH_FOREACH_END();
}

/* ---- filter_input ---- */

static zif_handler filter_input, filter_input_array, filter_has_var;
static bool filter_is_filled; /* for this request */

/* The filter extension knows only the variables that were passed through it. */
static void fill_filter(zend_execute_data *call) {
  zval *type = ZEND_CALL_NUM_ARGS(call) ? ZEND_CALL_ARG(call, 1) : NULL;
  bool other_input = !type || (Z_TYPE_P(type) == IS_LONG && Z_LVAL_P(type) != PARSE_SERVER);
  if (other_input || filter_is_filled || should_filter_var || !pogo_in_page()) {
    return;
  }
  filter_is_filled = true;

  /* It writes each variable into $_SERVER too, so it gets a stand-in. */
  HashTable *variables = (HashTable *)server_variables();
  zval *server = &PG(http_globals)[TRACK_VARS_SERVER], real = *server;
  array_init(server);

  zend_string *name;
  zval *value;
  ZEND_HASH_FOREACH_STR_KEY_VAL(variables, name, value) {
    if (name && (is_sent(ZSTR_VAL(name), ZSTR_LEN(name), value) || !strcmp(ZSTR_VAL(name), "PHP_SELF"))) {
      char *text = Z_STRVAL_P(value);
      size_t len = Z_STRLEN_P(value);
      sapi_module.input_filter(PARSE_SERVER, ZSTR_VAL(name), &text, len, &len);
    }
  } ZEND_HASH_FOREACH_END();

  zval_ptr_dtor(server);
  *server = real;
}

static ZEND_NAMED_FUNCTION(filter_input_in_host) {
  fill_filter(execute_data);
  filter_input(INTERNAL_FUNCTION_PARAM_PASSTHRU);
}

static ZEND_NAMED_FUNCTION(filter_input_array_in_host) {
  fill_filter(execute_data);
  filter_input_array(INTERNAL_FUNCTION_PARAM_PASSTHRU);
}

static ZEND_NAMED_FUNCTION(filter_has_var_in_host) {
  fill_filter(execute_data);
  filter_has_var(INTERNAL_FUNCTION_PARAM_PASSTHRU);
}

/* ---- getallheaders ---- */

static zif_handler go_request_headers;

static void add_header(zval *headers, const char *name, const char *variable) {
  zval *value = zend_hash_str_find(server_variables(), variable, strlen(variable));
  if (value && zend_hash_str_add(Z_ARRVAL_P(headers), name, strlen(name), value)) {
    Z_TRY_ADDREF_P(value);
  }
}

/* A name of digits is a number in PHP's arrays. Those come first. */
static int by_name(Bucket *a, Bucket *b) {
  if (a->key && b->key) {
    return strcmp(ZSTR_VAL(a->key), ZSTR_VAL(b->key));
  }
  if (a->key || b->key) {
    return a->key ? 1 : -1;
  }
  return (a->h > b->h) - (a->h < b->h);
}

/* Go gives the headers in another order at each call. php-fpm lists Content-Length and Content-Type even when they are
 * empty. A job has no headers. */
static ZEND_NAMED_FUNCTION(request_headers_in_host) {
  if (POGO_G(worker).active) {
    ZEND_PARSE_PARAMETERS_NONE();
    RETURN_EMPTY_ARRAY();
  }

  go_request_headers(INTERNAL_FUNCTION_PARAM_PASSTHRU);
  if (Z_TYPE_P(return_value) == IS_ARRAY) {
    add_header(return_value, "Content-Length", "CONTENT_LENGTH");
    add_header(return_value, "Content-Type", "CONTENT_TYPE");
    zend_hash_sort(Z_ARRVAL_P(return_value), by_name, false);
  }
}

/* ---- becoming part of PHP ---- */

void pogo_variables_minit(void) {
  software = new_constant("SERVER_SOFTWARE", SOFTWARE);
  redirect_status = new_constant("REDIRECT_STATUS", "200");
  role = new_constant("FCGI_ROLE", "RESPONDER");
  remote_user = new_constant("REMOTE_USER", "");
  https = zend_string_init_interned(ZEND_STRL("HTTPS"), true);
  http_host = zend_string_init_interned(ZEND_STRL("HTTP_HOST"), true);
  pogo_web_variables(&sapi_module);

  php_getenv_handler = pogo_declared_handler("standard", "getenv");
  php_putenv_handler = pogo_declared_handler("standard", "putenv");
  go_import = php_import_environment_variables;
  php_import_environment_variables = on_import;

  pogo_replace("filter_input", filter_input_in_host, &filter_input);
  pogo_replace("filter_input_array", filter_input_array_in_host, &filter_input_array);
  pogo_replace("filter_has_var", filter_has_var_in_host, &filter_has_var);
  pogo_replace("getallheaders", request_headers_in_host, &go_request_headers); /* three names of one handler */
  pogo_replace("apache_request_headers", request_headers_in_host, &go_request_headers);
  pogo_replace("frankenphp_request_headers", request_headers_in_host, &go_request_headers);
}

/* FrankenPHP installs its handlers after this module has started. */
void pogo_variables_rinit(void) {
  if (sapi_module.getenv != on_getenv) {
    go_getenv = sapi_module.getenv;
    sapi_module.getenv = on_getenv;
    pogo_replace("getenv", getenv_in_host, &go_getenv_handler);
    pogo_replace("putenv", putenv_in_host, &go_putenv_handler);
  }
}

void pogo_variables_end(void) { filter_is_filled = false; }

void pogo_variables_mshutdown(void) {
  if (sapi_module.register_server_variables == on_variables) {
    sapi_module.register_server_variables = go_variables;
  }
  php_import_environment_variables = go_import;
}
#endif
