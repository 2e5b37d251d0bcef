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
            flush();
            refuse('hunter2');
            // no break
        case 'memory':
            echo str_repeat('x', 1 << 30);
            break;
        case 'handled':
            pogo_page_error('a handled exception');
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
