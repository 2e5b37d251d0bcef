/* A node keeps a job's result in memory until the ack. The job may outlive that node, and must not end without it. */
#ifndef POGO_REPORT_H
#define POGO_REPORT_H

#include "base.h"

/* Whether this script has reported a result for a delivery, which its present node does not have. */
bool pogo_result_is_lost(const zend_string *id);

/* For the end of a request. */
void pogo_results_end(void);

#endif
