<?php

// Jobs that take their time, or fail in a library. The payload has the "kind". The test puts the application's own
// code and its library into the directory "root".

declare(strict_types=1);

// What composer.json declares.
spl_autoload_register(static function (string $class): void {
    require dirname(__DIR__, 3) . '/php/src/' . str_replace('\\', '/', substr($class, strlen('Pogod\\'))) . '.php';
});

function ship(Pogod\Job $job): void
{
    $job->step('reserve', fn () => usleep(5_000));
    $job->step('render-invoice', fn () => usleep(1_200_000));
    $job->step('mail', fn () => usleep(5_000));
    $job->sleep('before-review', 86_400);
}

function import(Pogod\Job $job): void
{
    foreach (range(1, 999) as $n) {
        $job->step("page $n", fn () => usleep($n === 617 ? 1_500_000 : 0));
    }
    $job->step('index', fn () => sleep(3600));
}

function album(Pogod\Job $job): void
{
    $job->step('list', fn () => 1000);
    $job->all('resize', array_map(
        fn (int $n) => new Pogod\Child($n <= 12 ? 'images' : 'unserved', json_encode(['kind' => 'image', 'n' => $n])),
        range(1, 1000),
    ));
}

function resize(Pogod\Job $job, int $n): void
{
    usleep($n === 3 ? 1_000_000 : 20_000);
    $n === 5 ? $job->fail('The image is torn') : $job->result(['file' => "$n.webp", 'token' => 'not for all eyes']);
}

Pogod\Worker::run(function (Pogod\Job $job): void {
    $plan = json_decode($job->payload, true, 512, JSON_THROW_ON_ERROR);
    match ($plan['kind']) {
        'ship' => ship($job),
        'import' => import($job),
        'album' => album($job),
        'image' => resize($job, $plan['n']),
        'later' => $job->release(3600),
        'approve' => $job->waitFor('approved', 3600),
        'charge' => (require "{$plan['root']}/app/Jobs/Charge.php")($job),
    };
});
