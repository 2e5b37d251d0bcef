<?php

// What a page reads of its request, and what it leaves in its process. The script is also the worker.

declare(strict_types=1);

function showState(): void
{
    echo json_encode([
        getenv('TOKEN'), getenv('SHOP'), shell_exec('printf %s "$TOKEN,$SHOP,$LATE"'), basename(getcwd()),
        umask() === 0o717, setlocale(LC_MONETARY, '0'), date_default_timezone_get() === 'Asia/Tokyo',
    ]);
}

function changeState(): void
{
    putenv('TOKEN=ada');
    putenv('SHOP');
    chdir('/usr');
    umask(0o717);
    setlocale(LC_MONETARY, 'C.UTF-8');
    date_default_timezone_set('Asia/Tokyo');
    register_shutdown_function(static function (): void {
        echo ' ', getenv('TOKEN');
        putenv('LATE=yes');
    });
    showState();
}

function showVariable(string $name): void
{
    $value = $_SERVER[$name] ?? null;
    $_SERVER[$name] = 'overwritten';
    echo json_encode([
        $value, getenv($name), getenv()[$name] ?? null, filter_input(INPUT_SERVER, $name), getenv($name, true),
        shell_exec("printf %s \"\$$name\""),
    ], JSON_UNESCAPED_SLASHES);
    echo $_SERVER[$name] === 'overwritten' ? '' : ' and $_SERVER has changed';
}

function setStatus(): void
{
    foreach ($_GET['set'] as $step) {
        match (true) {
            is_numeric($step) => http_response_code((int) $step),
            $step === 'throw' => throw new RuntimeException('thrown'),
            $step === 'exit' => exit('body'),
            default => header($step, false),
        };
    }
    echo 'body';
}

function showInput(): void
{
    echo count($_POST), ' fields, ', count($_FILES), ' files, ', error_get_last()['message'] ?? 'no warning';
    try {
        trigger_error('the handler is back');
    } catch (ErrorException $e) {
        echo ', ', $e->getMessage();
    }
}

function page(): void
{
    match ($_GET['do']) {
        'state' => showState(),
        'change' => changeState(),
        'exit' => exit,
        'variable' => showVariable($_GET['name']),
        'env' => print(json_encode([$_ENV['SHOP'] ?? null, $_ENV['REQUEST_METHOD'] ?? null])),
        'headers' => print(json_encode(getallheaders()[$_GET['name']] ?? null)),
        'names' => print(implode(' ', array_keys(getallheaders()))),
        'status' => setStatus(),
        'input' => showInput(),
    };
}

set_error_handler(static fn (int $level, string $text) => throw new ErrorException($text));
if (!isset($_SERVER['FRANKENPHP_WORKER'])) {
    page();
    return;
}
while (frankenphp_handle_request(page(...))) {
}
