<?php

// A first page: its button pushes a job, and queue-worker.php runs it.

declare(strict_types=1);

if ($_SERVER['REQUEST_METHOD'] === 'POST') {
    $pushed = json_decode(pogo_queue_push('default', 'Hello from the page'), true, flags: JSON_THROW_ON_ERROR);
    if (!$pushed['ok']) {
        http_response_code(503);
        header('Content-Type: text/plain; charset=utf-8');
        exit("The push failed: {$pushed['message']}\n");
    }

    header('Location: /', true, 303);
    exit;
}

$status = json_decode(pogo_queue_status('default'), true, flags: JSON_THROW_ON_ERROR);
$done = (int) ($status['queues'][0]['acked'] ?? 0);

echo <<<HTML
    <!doctype html>
    <html lang="en">
    <meta name="viewport" content="width=device-width, initial-scale=1">
    <title>pogod</title>
    <h1>pogod serves this directory</h1>
    <form method="post"><button>Push a job</button></form>
    <p>Jobs done: $done. <a href="/">Count again</a></p>
    <p>What a job prints is in the log of <code>pogod serve</code>.</p>
    </html>

    HTML;
