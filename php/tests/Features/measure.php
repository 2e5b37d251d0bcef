<?php

// Runs rows of one scene for one way and size, within the application. Prints their figures, or their errors, as JSON.

declare(strict_types=1);

namespace Pogod\Tests\Features;

use Throwable;

[$number, $way, $size, $scale, $names] = json_decode($argv[1]);

require __DIR__ . '/autoload.php';

$scene = Scene::all()[$number];
$app = __DIR__ . ($scene->interface === 'Symfony' ? '/symfony' : '/laravel');
require "$app/autoload.php";

// The tests' helpers use collections, also beside Symfony.
set_include_path(get_include_path() . ':' . getenv('DISTRIBUTION') . '/share/php');
require_once 'Illuminate/Collections/autoload.php';

$site = new Site(Way::from($way), $scale, $app);
$figures = [];
try {
    $site->serve($scene->toml?->__invoke($size) ?? '', $scene->env);
    boot();
    $scene->fill?->__invoke($size);

    Meter::$waitsForQuiet = $scale > 0 && $site->way !== Way::Peer && $site->way !== Way::PeerOverTcp;
    foreach ($names as $name) {
        try {
            $figures[$name] = ($scene->alone + $scene->rows)[$name]($size);
        } catch (Throwable $e) {
            $figures[$name] = $e->getMessage() . "\n" . $site->run('tail -qn 5 *.log | cut -c -300');
        }
    }
} catch (Throwable $e) {
    $figures = array_fill_keys($names, "Its scene was not set up: $e");
} finally {
    $site->remove();
}

echo json_encode($figures, JSON_INVALID_UTF8_SUBSTITUTE);
