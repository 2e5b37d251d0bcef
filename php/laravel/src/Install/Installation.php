<?php

declare(strict_types=1);

namespace Pogod\Laravel\Install;

use Illuminate\Support\Facades\File;
use Pogod\Laravel\Settings\QueueConfig;
use Pogod\Laravel\Settings\Replaced;

/**
 * What earlier runs of the installer have left in the application.
 *
 * @internal
 */
final class Installation
{
    /** The text of pogod.toml, or null if there is none. */
    public readonly ?string $toml;

    /** The same for pogod-work.toml. */
    public readonly ?string $workToml;

    public function __construct()
    {
        $this->toml = self::read('pogod.toml');
        $this->workToml = self::read(WorkFile::NAME);
    }

    /** Either sign may be missing: .env is not in version control, and queue:work needs no script. */
    public function exists(): bool
    {
        return QueueConfig::isPogod(config('queue.default'))
            || Replaced::names() !== []
            || self::hasScript(QueueConnection::SCRIPT)
            || self::hasScript(Schedule::SCRIPT);
    }

    /** False if pogod.toml is missing, or was written for something else. */
    public function hasWorkers(): bool
    {
        return $this->names(QueueConnection::SCRIPT) && self::hasScript(QueueConnection::SCRIPT);
    }

    public function names(string $script): bool
    {
        return $this->toml !== null && Toml::of($this->toml)->names($script);
    }

    private static function hasScript(string $name): bool
    {
        return str_contains((string) self::read($name), 'Pogod\\Laravel');
    }

    private static function read(string $name): ?string
    {
        return File::exists(base_path($name)) ? File::get(base_path($name)) : null;
    }
}
