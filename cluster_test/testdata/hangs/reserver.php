<?php

declare(strict_types=1);

require __DIR__ . '/Hang.php';

while ($job = json_decode(pogo_queue_reserve([getenv('QUEUE')], 600))) {
    Hang::in($job->payload);
    pogo_queue_ack($job->queue, $job->id);
}
