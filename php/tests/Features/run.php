<?php

// Times all features, and prints the worst first. scripts/bench-features.sh starts it, and explains its variables.

declare(strict_types=1);

namespace Pogod\Tests\Features;

use Pogod\Laravel\Tests\Support\Disk;
use Symfony\Component\Process\Process;

set_include_path(getenv('DISTRIBUTION') . '/share/php');
require __DIR__ . '/autoload.php';
require_once 'Illuminate/Collections/autoload.php';
require_once 'Symfony/Component/Process/autoload.php';

const COLUMNS = "%7s %7s %10s %10s %10s %10s  %s\n";

function refuse(string $why): never
{
    fwrite(STDERR, "$why\n");
    exit(2);
}

/** @return array<string, array{float, string}|string> for each row its figure, or its error */
function measure(int $scene, Way $way, int $size, float $scale, array $rows): array
{
    $arguments = json_encode([$scene, $way, $size, $scale, $rows]);
    $process = new Process(['pogod-php', '-d', 'memory_limit=-1', __DIR__ . '/measure.php', $arguments], timeout: null);
    $process->run();
    fwrite(STDERR, $process->getErrorOutput());

    return json_decode($output = $process->getOutput(), true) ?? array_fill_keys($rows, "It has crashed: $output");
}

/** OPcache compiles each file once for all processes, and no figure is to pay for that. */
function compiled(): int
{
    return (int) exec('find ' . escapeshellarg(ini_get('opcache.file_cache')) . ' -type f | wc -l');
}

/** @return array<string, list<string>> the rows to run, by the ways and their peers */
function plan(Scene $scene, string $pattern): array
{
    $plan = [];
    foreach ($scene->ways as $way) {
        $plan[$way->value] = $scene->chosen($way, $pattern);
        $peer = $scene->peerOf($way)->value;
        $needed = [...$plan[$peer] ?? [], ...$plan[$way->value]];
        $plan[$peer] = array_values(array_intersect(array_keys($scene->rows), $needed));
    }

    return array_filter($plan);
}

/** @return array<string, array<string, list<array|string>>> by way and row, for each size */
function play(int $number, array $plan, array $sizes, float $scale): array
{
    $figures = [];
    foreach ($sizes as $size) {
        foreach ($plan as $way => $rows) {
            $before = compiled();
            $measured = measure($number, Way::from($way), $size, $scale, $rows);
            if ($scale > 0 && compiled() > $before) {
                $measured = measure($number, Way::from($way), $size, $scale, $rows);
            }

            foreach ($measured as $row => $figure) {
                $figures[$way][$row][] = $figure;
            }
        }
    }

    return $figures;
}

function amount(array $figure): string
{
    [$value, $unit] = $figure;

    return match (true) {
        $unit === 'bytes' => sprintf('%.1f MB', $value / 1e6),
        $value < 1e-3 => sprintf('%.1f us', $value * 1e6),
        default => sprintf('%.1f ms', $value * 1e3),
    };
}

/** @return array{float, string} how bad the row is, and its line */
function line(string $title, array $own, array $peer, string $sizes): array
{
    $ratios = array_map(fn (int $size): float => fdiv($own[$size][0], $peer[$size][0]), array_keys($peer));
    $ratio = $ratios ? max($ratios) : null;
    $growth = isset($own[1]) ? fdiv($own[1][0], $own[0][0]) : null;

    $factors = array_map(fn (?float $factor): string => $factor ? sprintf('%.2f', $factor) : '-', [$ratio, $growth]);
    $amounts = fn (array $figures): array => array_pad(array_map(amount(...), $figures), 2, '-');
    $title .= ($own[0][1] === 'clock' ? ', by the clock' : '') . $sizes;

    return [$ratio ?? $growth ?? 0, vsprintf(COLUMNS, [...$factors, ...$amounts($own), ...$amounts($peer), $title])];
}

$setting = fn (string $name, string $default): string => (string) getenv($name) === '' ? $default : getenv($name);
[$seed, $scale] = [(string) getenv('SEED'), $setting('SCALE', '1')];
$pattern = "\1{$setting('ONLY', '')}\1";
ctype_digit($seed) || refuse('SEED is a whole number.');
is_numeric($scale) && $scale >= 0 || refuse('SCALE is a number from 0 on.');
@preg_match($pattern, '') !== false || refuse('ONLY is a regular expression.');

$scenes = Scene::all();
$plans = array_filter(array_map(fn (Scene $scene): array => plan($scene, $pattern), $scenes));
$plans || refuse('ONLY matches no row.');

echo shell_exec('pogod version | head -1; redis-server --version');
printf("PHP %s, %d cores, SEED=$seed SCALE=$scale. A sync takes %.0f us.\n", PHP_VERSION, exec('nproc'), Disk::probe());

[$lines, $errors] = [[], []];
foreach ($plans as $number => $plan) {
    $scene = $scenes[$number];
    $sizes = $scene->sizes((int) $seed, (float) $scale);
    $of = $scene->of ? ' (' . implode(' and ', array_map(number_format(...), $sizes)) . " $scene->of)" : '';

    $figures = play($number, $plan, $sizes, (float) $scale);
    foreach ($scene->ways as $way) {
        foreach ($figures[$way->value] ?? [] as $row => $own) {
            $peer = $figures[$scene->peerOf($way)->value][$row] ?? [];
            if ($error = current(array_filter([...$own, ...$peer], is_string(...)))) {
                $failed = in_array($error, $own, true) ? $way : $scene->peerOf($way);
                $errors[] = $news = "FAILED: {$scene->title($failed, $row)}: $error\n";
            } else {
                $lines[] = [, $news] = line($scene->title($way, $row), $own, $peer, $of);
            }
            fwrite(STDERR, $news); // a run that is cut off has shown its rows so far
        }
    }
}

rsort($lines);
printf("\n" . COLUMNS, 'ratio', 'growth', 'small', 'large', 'peer small', 'peer large', 'row');
echo implode(array_column($lines, 1));
echo "\n", implode(array_unique($errors));

$used = getrusage(1);
$seconds = $used['ru_utime.tv_sec'] + $used['ru_stime.tv_sec'];
printf("%d rows were timed, and %d have failed, in $seconds s of processor time.\n", count($lines), count($errors));
exit($errors ? 1 : 0);
