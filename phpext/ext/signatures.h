/* The signatures of the functions, as reflection shows them. A row has the name, the type of the
 * result, how many arguments are required, and the arguments. pogo.c reads the rows twice. */
#define STRING(name) ZEND_ARG_TYPE_INFO(0, name, IS_STRING, 0)
#define ARRAY(name) ZEND_ARG_TYPE_INFO(0, name, IS_ARRAY, 0)
#define INT(name) ZEND_ARG_TYPE_INFO(0, name, IS_LONG, 0)
#define FLOAT(name) ZEND_ARG_TYPE_INFO(0, name, IS_DOUBLE, 0)
#define CALLABLE(name) ZEND_ARG_TYPE_INFO(0, name, IS_CALLABLE, 0)
#define OPTIONAL(type, name, value) ZEND_ARG_TYPE_INFO_WITH_DEFAULT_VALUE(0, name, type, 0, value)
#define NULLABLE(type, name) ZEND_ARG_TYPE_INFO_WITH_DEFAULT_VALUE(0, name, type, 1, "null")

/* Queue, as Pogo has it: functions.c */
FUNCTION(pogo_queue_push, IS_STRING, 2, STRING(queue) STRING(payload) OPTIONAL(IS_LONG, delaySeconds, "0"))
FUNCTION(pogo_queue_ack, IS_LONG, 2, STRING(queue) STRING(deliveryId))
FUNCTION(pogo_queue_release, IS_LONG, 2,
         STRING(queue) STRING(deliveryId) OPTIONAL(IS_LONG, delaySeconds, "0") OPTIONAL(IS_STRING, reason, "''"))
FUNCTION(pogo_queue_fail, IS_LONG, 2, STRING(queue) STRING(deliveryId) OPTIONAL(IS_STRING, reason, "''"))
FUNCTION(pogo_queue_status, IS_STRING, 0, NULLABLE(IS_STRING, queue))
FUNCTION(pogo_queue, IS_LONG, 1, STRING(data))
FUNCTION(pogo_queue_failed, IS_STRING, 1, STRING(queue) OPTIONAL(IS_LONG, limit, "100"))
FUNCTION(pogo_queue_retry_failed, IS_STRING, 2, STRING(queue) STRING(failedId))
FUNCTION(pogo_queue_forget_failed, IS_STRING, 2, STRING(queue) STRING(failedId))
FUNCTION(pogo_queue_purge_failed, IS_STRING, 1, STRING(queue))

/* Dispatch: dispatch.c */
FUNCTION(pogo_dispatch, IS_LONG, 1, STRING(class) OPTIONAL(IS_ARRAY, args, "[]") OPTIONAL(IS_STRING, pool, "'default'"))
FUNCTION(pogo_await, IS_MIXED, 1, INT(handle) OPTIONAL(IS_DOUBLE, timeout, "5.0"))
FUNCTION(pogo_pool_size, IS_LONG, 0, OPTIONAL(IS_STRING, pool, "'default'"))
FUNCTION(pogo_spawn, IS_LONG, 1, STRING(class) OPTIONAL(IS_ARRAY, args, "[]") OPTIONAL(IS_STRING, pool, "'default'"))

/* Queue, beyond Pogo: reserve.c, settle.c and functions.c */
FUNCTION(pogo_queue_reserve, IS_STRING, 1, ARRAY(queues) OPTIONAL(IS_DOUBLE, wait, "0.0"))
FUNCTION(pogo_queue_reserve_many, IS_STRING, 2, ARRAY(queues) INT(max) OPTIONAL(IS_DOUBLE, wait, "0.0"))
FUNCTION(pogo_queue_reserve_ahead, IS_STRING, 1, ARRAY(queues) OPTIONAL(_IS_BOOL, inCluster, "false"))
FUNCTION(pogo_queue_watch, _IS_BOOL, 2, ARRAY(queues) FLOAT(wait))
FUNCTION(pogo_queue_settle_many, IS_STRING, 1, ARRAY(deliveries))
FUNCTION(pogo_queue_ack_async, IS_LONG, 2, STRING(queue) STRING(deliveryId))
FUNCTION(pogo_queue_push_with, IS_STRING, 3, STRING(queue) STRING(payload) ARRAY(options))
FUNCTION(pogo_queue_push_many, IS_STRING, 2, STRING(queue) ARRAY(payloads) OPTIONAL(IS_ARRAY, options, "[]"))
FUNCTION(pogo_queue_touch, IS_LONG, 2, STRING(queue) STRING(deliveryId) OPTIONAL(IS_LONG, seconds, "0"))
FUNCTION(pogo_queue_postpone, IS_LONG, 2,
         STRING(queue) STRING(deliveryId) OPTIONAL(IS_DOUBLE, seconds, "0.0") OPTIONAL(IS_STRING, hold, "''"))
FUNCTION(pogo_queue_release_as, IS_LONG, 3,
         STRING(queue) STRING(deliveryId) STRING(payload) OPTIONAL(IS_DOUBLE, seconds, "0.0")
         OPTIONAL(IS_STRING, reason, "''"))
FUNCTION(pogo_queue_fail_as, IS_LONG, 3,
         STRING(queue) STRING(deliveryId) STRING(payload) OPTIONAL(IS_STRING, reason, "''"))
FUNCTION(pogo_queue_list, IS_STRING, 2,
         STRING(queue) STRING(state) OPTIONAL(IS_LONG, limit, "100") OPTIONAL(IS_STRING, cursor, "''"))
FUNCTION(pogo_queue_delete, IS_LONG, 2, STRING(queue) STRING(jobId))
FUNCTION(pogo_queue_clear, IS_STRING, 1, STRING(queue))
FUNCTION(pogo_queue_pause, IS_STRING, 1, STRING(queue) OPTIONAL(IS_DOUBLE, seconds, "0.0") NULLABLE(IS_STRING, name))
FUNCTION(pogo_queue_resume, IS_STRING, 1, STRING(queue) NULLABLE(IS_STRING, name))

/* Steps: steps.c, collect.c and functions.c */
FUNCTION(pogo_queue_steps, IS_STRING, 2, STRING(queue) STRING(deliveryId))
FUNCTION(pogo_queue_step, IS_STRING, 3,
         STRING(queue) STRING(deliveryId) STRING(name) OPTIONAL(IS_STRING, result, "'null'")
         OPTIONAL(IS_ARRAY, pushes, "[]"))
FUNCTION(pogo_queue_collect, IS_ARRAY, 1, CALLABLE(work))
FUNCTION(pogo_queue_collecting, _IS_BOOL, 0, )
FUNCTION(pogo_queue_uncollected, IS_MIXED, 1, CALLABLE(work))
FUNCTION(pogo_queue_sleep, IS_STRING, 4, STRING(queue) STRING(deliveryId) STRING(name) FLOAT(seconds))
FUNCTION(pogo_queue_wait_for, IS_STRING, 3, STRING(queue) STRING(deliveryId) STRING(name) NULLABLE(IS_DOUBLE, timeout))
FUNCTION(pogo_queue_push_children, IS_STRING, 4, STRING(queue) STRING(deliveryId) STRING(name) ARRAY(children))
FUNCTION(pogo_queue_children, IS_STRING, 3, STRING(queue) STRING(deliveryId) STRING(name))
FUNCTION(pogo_queue_join, IS_STRING, 3, STRING(queue) STRING(deliveryId) STRING(name) NULLABLE(IS_DOUBLE, timeout))
FUNCTION(pogo_queue_signal, IS_STRING, 3, STRING(queue) STRING(jobId) STRING(name) OPTIONAL(IS_STRING, value, "'true'"))
FUNCTION(pogo_queue_signal_key, IS_STRING, 3,
         STRING(queue) STRING(uniqueKey) STRING(name) OPTIONAL(IS_STRING, value, "'true'"))
FUNCTION(pogo_queue_restart_failed, IS_STRING, 2, STRING(queue) STRING(failedId))

/* Several pushes in a commit: pushes.c and outbox.c */
FUNCTION(pogo_queue_push_each, IS_STRING, 1, ARRAY(pushes))
FUNCTION(pogo_outbox, IS_STRING, 2, STRING(call) ARRAY(arguments) OPTIONAL(IS_DOUBLE, timeout, "10.0"))

/* Progress and results: report.c */
FUNCTION(pogo_queue_report, IS_STRING, 3, STRING(queue) STRING(deliveryId) ARRAY(report))

/* The loop of a worker script: loop.c */
FUNCTION(pogo_worker_wait, IS_STRING, 1, FLOAT(seconds))
FUNCTION(pogo_worker_sleep, _IS_BOOL, 1, FLOAT(seconds))
FUNCTION(pogo_worker_keep, _IS_BOOL, 0, )
FUNCTION(pogo_worker_revision, _IS_BOOL, 1, STRING(revision))
FUNCTION(pogo_worker_follow, IS_VOID, 1, ARRAY(forwards))
FUNCTION(pogo_worker_on_signal, IS_VOID, 1, CALLABLE(handler))

/* Pages: outcome.c */
FUNCTION(pogo_page_route, IS_VOID, 1, STRING(route))
FUNCTION(pogo_page_error, IS_VOID, 1, STRING(message))
FUNCTION(pogo_page_ignore, IS_VOID, 0, )

/* WebSocket: websocket.c */
FUNCTION(pogo_websocket_publish, IS_LONG, 4, STRING(appId) STRING(channel) STRING(event) STRING(data))
FUNCTION(pogo_websocket_broadcast_multi, IS_LONG, 4, STRING(appId) STRING(channels) STRING(event) STRING(data))
FUNCTION(pogo_websocket_publish_with, IS_LONG, 5,
         STRING(appId) ARRAY(channels) STRING(event) STRING(data) ARRAY(options))

/* Locks and values: locks.c */
FUNCTION(pogo_lock_acquire, IS_STRING, 2,
         STRING(name) STRING(owner) OPTIONAL(IS_DOUBLE, seconds, "0.0") OPTIONAL(IS_ARRAY, options, "[]"))
FUNCTION(pogo_lock_release, IS_STRING, 2, STRING(name) STRING(owner))
FUNCTION(pogo_lock_force_release, IS_STRING, 1, STRING(name))
FUNCTION(pogo_lock_refresh, IS_STRING, 3, STRING(name) STRING(owner) FLOAT(seconds))
FUNCTION(pogo_lock_get, IS_STRING, 1, STRING(name))
FUNCTION(pogo_lock_look, IS_STRING, 1, STRING(name) OPTIONAL(IS_STRING, marks, "''"))
FUNCTION(pogo_kv_get, IS_STRING, 1, STRING(key))
FUNCTION(pogo_kv_set, IS_STRING, 2, STRING(key) STRING(value) OPTIONAL(IS_DOUBLE, seconds, "0.0"))
FUNCTION(pogo_kv_add, IS_STRING, 2, STRING(key) STRING(value) OPTIONAL(IS_DOUBLE, seconds, "0.0"))
FUNCTION(pogo_kv_increment, IS_STRING, 1,
         STRING(key) OPTIONAL(IS_LONG, by, "1") OPTIONAL(IS_DOUBLE, seconds, "0.0") NULLABLE(IS_LONG, limit))
FUNCTION(pogo_kv_delete, IS_STRING, 1, STRING(key) NULLABLE(IS_STRING, expected))
FUNCTION(pogo_kv_extend, IS_STRING, 2, STRING(key) FLOAT(seconds) NULLABLE(IS_STRING, expected))
FUNCTION(pogo_kv_clear, IS_STRING, 0, OPTIONAL(IS_STRING, prefix, "''"))
FUNCTION(pogo_kv_get_many, IS_STRING, 1, ARRAY(keys))
FUNCTION(pogo_kv_set_many, IS_STRING, 2, ARRAY(keys) ARRAY(values) OPTIONAL(IS_DOUBLE, seconds, "0.0"))

#undef FUNCTION
