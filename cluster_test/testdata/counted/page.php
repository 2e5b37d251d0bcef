<?php

declare(strict_types=1);

function refuse(string $password): never
{
    throw new LogicException('<b>no</b> database', previous: new RuntimeException('the cause'));
}

/** Answers a request in the way that its parameter "do" asks for. */
function page(): void
{
    if (isset($_GET['route'])) {
        pogo_page_route($_GET['route']);
    }

    switch ($_GET['do'] ?? '') {
        case 'throw':
            refuse('hunter2');
            // no break
        case 'halfway':
            echo 'half';
            ob_flush();
            flush();
            refuse('hunter2');
            // no break
        case 'give-up':
            echo 'half';
            ob_flush();
            flush();
            @trigger_error('given up', E_USER_ERROR);
            break;
        case 'memory':
            echo str_repeat('x', 1 << 30);
            break;
        case 'handled':
            pogo_page_error('a handled exception');
            set_error_handler(static fn (): bool => true);
            trigger_error('not fatal', E_USER_ERROR);
            restore_error_handler();
            http_response_code(503);
            break;
        case 'afterwards':
            fastcgi_finish_request();
            pogo_page_route('/too-late');
            refuse('hunter2');
            // no break
        case 'ignore':
            pogo_page_ignore();
    }
}
