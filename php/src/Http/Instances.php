<?php

declare(strict_types=1);

namespace Pogod\Http;

/**
 * The instances of pogod@.service. Each has a link NAME.app to the directory of its application.
 *
 * @internal
 */
final class Instances
{
    private const USER_PREFIX = 'pogod-';

    /** @var array<string, string> the real path of each application, by the name of its instance */
    private array $applications = [];

    public function __construct(string $links = '/etc/pogod/instances', private readonly string $run = '/run')
    {
        // open_basedir may hide the links. The directory .pogod of the application then keeps PHP from other nodes.
        foreach (@is_dir($links) ? (@scandir($links) ?: []) : [] as $file) {
            // @mago-expect analysis:possibly-undefined-variable preg_match() sets it
            if (preg_match('/^([^.].*)\.app$/D', $file, $match)) {
                $this->applications[$match[1]] = (string) @realpath("$links/$file");
            }
        }
    }

    /** The socket of the instance whose application has this file or directory. Of two, the inner one counts. */
    public function socketAt(string $path): ?string
    {
        $path = @realpath($path) ?: $path;
        $around = array_filter($this->applications, fn (string $app) => $app && str_starts_with("$path/", "$app/"));
        arsort($around, SORT_STRING);

        return $around === [] ? null : $this->socketOf((string) array_key_first($around));
    }

    /** The socket of the instance whose user runs this process. */
    public function socketOfUser(): ?string
    {
        if ($this->applications === [] || !function_exists('posix_getpwuid') || !function_exists('posix_geteuid')) {
            return null;
        }

        $user = posix_getpwuid(posix_geteuid())['name'] ?? '';
        $name = substr($user, strlen(self::USER_PREFIX));

        return $user === self::USER_PREFIX . $name && isset($this->applications[$name]) ? $this->socketOf($name) : null;
    }

    private function socketOf(string $name): string
    {
        return "$this->run/" . self::USER_PREFIX . "$name/pogod.sock";
    }
}
