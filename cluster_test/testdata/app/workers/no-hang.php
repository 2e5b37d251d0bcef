<?php

// Leaves its jobs waiting, and does not hang: it rests as in maintenance mode, or works on a job that it has reserved.

declare(strict_types=1);

pogo_worker_sleep(0);
if ($_SERVER['POGO_QUEUES'] === 'reserving') {
    pogo_queue_reserve(['reserving'], 60);
    while (!is_file(getenv('E2E_RECORD') . '/never.open')) {
        usleep(50_000);
    }
}

while (pogo_worker_sleep(3)) {
}
