<?php

/**
 * What a page tells pogod about itself, for the figures of pages. The visitor sees none of it. These functions do
 * nothing under php-fpm, on the command line, in a job, and after `fastcgi_finish_request`.
 */

declare(strict_types=1);

/**
 * Names the route under which this page is counted. The last call counts.
 *
 * @param string $route a pattern such as `/orders/{order}`, without the method; never text from the request, because
 *                      it becomes a label of metrics. pogod keeps 200 bytes, and no query string.
 */
function pogo_page_route(string $route): void
{
}

/**
 * Says why this page fails, if the script handles the exception itself. The last call counts.
 *
 * The message is kept only if the page answers 5xx. A fatal error or an uncaught exception replaces it.
 *
 * @param string $message pogod keeps 1,000 bytes, as one line
 */
function pogo_page_error(string $message): void
{
}

/** Leaves this page out of the figures, whatever it answers. It suits a health check. */
function pogo_page_ignore(): void
{
}
