<?php

// Prints the variable T as a framework gives it, for each application of the input. Null: it refuses the files.

declare(strict_types=1);

use Dotenv\Exception\InvalidFileException;
use Illuminate\Foundation\Application;
use Illuminate\Foundation\Bootstrap\LoadEnvironmentVariables;
use Illuminate\Support\Env;
use Symfony\Component\Dotenv\Dotenv;
use Symfony\Component\Dotenv\Exception\ExceptionInterface;

function laravel(string $dir): ?string
{
    require_once 'Illuminate/autoload.php';
    static $app;
    $app ??= new Application(__DIR__);
    $app->useEnvironmentPath($dir)->loadEnvironmentFrom('.env');
    Env::disablePutenv(); // which also forgets the last application

    $loader = new class extends LoadEnvironmentVariables {
        protected function writeErrorAndDie(InvalidFileException $e): never
        {
            throw $e;
        }
    };
    try {
        $loader->bootstrap($app);
    } catch (InvalidFileException) {
        return null;
    }

    return (string) Env::get('T');
}

function symfony(string $dir): ?string
{
    require_once 'Symfony/Component/Dotenv/autoload.php';
    require_once 'Symfony/Component/Process/autoload.php';
    try {
        (new Dotenv())->bootEnv("$dir/.env");
    } catch (ExceptionInterface) {
        return null;
    }

    return $_ENV['T'] ?? $_SERVER['T'] ?? '';
}

$values = [];
foreach (json_decode(stream_get_contents(STDIN), true, flags: JSON_THROW_ON_ERROR) as $case) {
    $_ENV = [];
    $_SERVER = ['argv' => ['script', ...$case['Args'] ?? []], ...$case['Environment'] ?? []];
    $value = $argv[1]($case['Dir']);
    $values[] = $value === null ? null : base64_encode($value);
}
echo json_encode($values);
