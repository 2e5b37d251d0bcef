<?php

// Prints what Pogod\Client answers to signals and restarts, with or without the extension. The environment names jobs
// of the queue "package".

declare(strict_types=1);

// What composer.json declares.
spl_autoload_register(static function (string $class): void {
    require dirname(__DIR__, 4) . '/php/src/' . str_replace('\\', '/', substr($class, strlen('Pogod\\'))) . '.php';
});

[$waiting, $late, $failed, $key] = array_map(getenv(...), ['WAITING', 'LATE', 'FAILED', 'KEY']);
$client = new Pogod\Client();

$calls = [
    'no name' => ['signal', 'package', $waiting, ''],
    'a name that is not UTF-8' => ['signal', 'package', $waiting, "\xff"],
    'no id' => ['signal', 'package', '', 's'],
    'no key' => ['signalKey', 'package', '', 's'],
    'a long key' => ['signalKey', 'package', str_repeat('k', 5000), 's'],
    'a key that is not UTF-8' => ['signalKey', 'package', "\xff", 's'],
    'a malformed id' => ['signal', 'package', "\xff/..", 's'],
    'no such job' => ['signal', 'package', '1-1', 's'],
    'no such queue' => ['signal', 'missing', $waiting, 's'],
    'not JSON' => ['signal', 'package', $waiting, 's', '1,"name":"other"'],
    'a value that is not UTF-8' => ['signal', 'package', $waiting, 's', "\"\xff\""],
    'too large' => ['signal', 'package', $waiting, 's', json_encode(str_repeat('x', 1 << 20))],
    'large' => ['signal', 'package', $waiting, 'large', json_encode(str_repeat('x', 1_000_000))],
    'an empty value' => ['signal', 'package', $waiting, 'empty', ''],
    'woken' => ['signalKey', 'package', $key, 'delivered', '{"by":"post"}'],
    'again' => ['signal', 'package', $waiting, 'delivered'],
    'late' => ['signal', 'package', $late, 'delivered'],
    'restarted' => ['restartFailed', 'package', $failed],
    'restarted again' => ['restartFailed', 'package', $failed],
];
foreach ($calls as $what => $call) {
    try {
        $answer = json_decode($client->{$call[0]}(...array_slice($call, 1)), true);
        ksort($answer);
        echo "$what: ", json_encode($answer), "\n";
    } catch (ValueError) {
        echo "$what: ValueError\n";
    }
}
