<?php

// Runs the jobs of all queues. pogod tries again what throws.

declare(strict_types=1);

require __DIR__ . '/autoload.php';

$handle = static function (string $message): void {
    $job = Pogod\Job::fromMessage($message);
    try {
        Shop\Jobs::handle($job);
        pogo_queue_ack($job->queue, $job->id);
    } catch (Pogod\Steps\Suspended) {
        // The job sleeps or waits, and this process is free for the next.
    } catch (Shop\TooManyRequests $refusal) {
        echo $refusal->getMessage(), "\n";
        pogo_queue_postpone($job->queue, $job->id, $refusal->retryAfter, 'group');
    } catch (DomainException | Pogod\Steps\ChildrenFailed $final) {
        echo $final, "\n";
        pogo_queue_fail($job->queue, $job->id, $final->getMessage());
    }
};
while (frankenphp_handle_request($handle)) {
}
