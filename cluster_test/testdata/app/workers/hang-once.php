<?php

// The first process sleeps for ever before it asks for its first job. The others work.

declare(strict_types=1);

pogo_worker_sleep(0);
if (@mkdir(getenv('E2E_RECORD') . '/hangs')) {
    for (;;) {
        sleep(1000);
    }
}

require __DIR__ . '/plan.php';
