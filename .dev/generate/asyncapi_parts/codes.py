"""The table of refusal codes. The replies' schemas determine which messages can get each code."""

from .sources import BASE, REQUESTS, load, schema_name


def _codes_of(key: str) -> list[str]:
    schema = load(f"schemas/{schema_name(key)}.answer.json")
    codes: list[str] = []
    for form in schema.get("oneOf", schema.get("anyOf", [])):
        for part in form.get("allOf", []):
            field = part.get("properties", {}).get("code", {})
            codes += [field["const"]] if "const" in field else field.get("enum", [])
    return codes


def table() -> str:
    codes_by_key = {route["key"]: _codes_of(route["key"]) for route in REQUESTS}
    lines = ["| code | meaning | in replies to |", "|---|---|---|"]
    for code, meaning in BASE["codes"].items():
        keys = [f"`{key}`" for key, codes in codes_by_key.items() if code in codes]
        lines.append(f"| `{code}` | {meaning} | {'all' if len(keys) == len(REQUESTS) else ', '.join(keys)} |")
    return "\n".join(lines)
