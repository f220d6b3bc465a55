// An EHR for tests, on loopback. Its OpenID provider is npm's oidc-provider; what SMART App Launch adds to that is ours.
// Its page at `/` lists the patients, each with one link that opens the app in a window and one that opens it in a frame.
import { generateKeyPairSync, randomUUID, sign } from 'node:crypto';
import { once } from 'node:events';
import Provider from 'oidc-provider';

const inBase64url = (value) => Buffer.from(JSON.stringify(value)).toString('base64url');

export class TestEhr {
  static client = { client_id: 'caduceus', client_secret: 'only for: tests+&' };

  user = 'lee'; // is signed in at the EHR
  faults = {}; // what the next answers get wrong: `claims`, `isUnsigned`, `patient` and `discovery`
  requests = []; // the paths that were asked for
  #launches = new Map();
  #patientOfGrant = new Map();
  #key = generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey;
  #server;

  // `portal` is the staff portal's origin, and `patients` are Patient resources.
  constructor({ port, portal, patients }) {
    Object.assign(this, { port, portal, patients, issuer: `http://127.0.0.1:${port}`, fhir: `http://127.0.0.1:${port}/fhir` });
  }

  async start() {
    const provider = new Provider(this.issuer, {
      clients: [{ ...TestEhr.client, redirect_uris: [`${this.portal}/launch/back`] }],
      jwks: { keys: [this.#key.export({ format: 'jwk' })] },
      cookies: { keys: [randomUUID()] },
      scopes: ['openid', 'profile', 'fhirUser', 'launch', 'patient/Patient.read'],
      claims: { openid: ['sub'], profile: ['name'], fhirUser: ['fhirUser'] },
      conformIdTokenClaims: false,
      extraParams: ['launch', 'aud'],
      features: { devInteractions: { enabled: false } },
      pkce: { methods: ['S256'], required: () => true },
      ttl: { AccessToken: 600, IdToken: 600, Grant: 3600, Interaction: 300, Session: 3600 },
      loadExistingGrant: ({ oidc }) => oidc.result?.consent && oidc.provider.Grant.find(oidc.result.consent.grantId),
      findAccount: (_, sub) => ({
        accountId: sub,
        claims: () => ({ sub, name: `${sub}@hospital.example`, fhirUser: `Practitioner/${sub}` }),
      }),
    });
    provider.use((context, next) => this.#serve(provider, context, next));
    this.#server = provider.listen(this.port, '127.0.0.1');
    await once(this.#server, 'listening');
  }

  stop() {
    this.#server?.close().closeAllConnections();
  }

  // Returns the address that the EHR's button opens. It works once.
  launchUrl(patient) {
    const launch = randomUUID();
    this.#launches.set(launch, patient);
    return `${this.portal}/launch?${new URLSearchParams({ iss: this.fhir, launch })}`;
  }

  async #serve(provider, context, next) {
    const { path } = context;
    this.requests.push(path);
    // `user` alone says who is signed in, so the provider's own session is dropped.
    context.req.headers.cookie = context.get('cookie').replaceAll(/_session[^;]*;? ?/g, '');
    if (path === '/') context.body = this.#page();
    else if (path.startsWith('/open/')) context.redirect(this.launchUrl(path.slice('/open/'.length)));
    else if (path === '/fhir/.well-known/smart-configuration') context.body = { ...this.#discovery(), ...this.faults.discovery };
    else if (path.startsWith('/fhir/Patient/')) await this.#readPatient(provider, context);
    else if (path.startsWith('/fhir/Practitioner/')) await this.#readUser(provider, context);
    else if (path.startsWith('/interaction/')) await this.#signIn(provider, context);
    else await next();
    if (context.oidc?.route !== 'token' || context.status !== 200) return;
    context.body.patient = this.faults.patient ?? this.#patientOfGrant.get(context.oidc.entities.Grant.jti);
    context.body.id_token = this.#spoilt(context.body.id_token);
  }

  #discovery() {
    const at = (path) => `${this.issuer}/${path}`;
    return { issuer: this.issuer, jwks_uri: at('jwks'), authorization_endpoint: at('auth'), token_endpoint: at('token') };
  }

  #page() {
    const row = ({ id }) =>
      `<li><a href="/open/${id}" target="_blank">${id} in a window</a> · <a href="/open/${id}" target="app">${id} in the frame</a>`;
    const sandbox = 'allow-scripts allow-same-origin allow-forms allow-popups allow-popups-to-escape-sandbox allow-downloads';
    return `<!doctype html><html lang="en"><title>Test EHR</title><h1>Test EHR</h1><ul style="columns:3">${this.patients.map(row).join('')}</ul>
      <iframe name="app" title="Caduceus" sandbox="${sandbox}" style="width:98%;height:70vh"></iframe>`;
  }

  async #readPatient(provider, context) {
    const token = await provider.AccessToken.find(context.get('authorization').replace('Bearer ', ''));
    const id = context.path.split('/').pop();
    if (token && this.#patientOfGrant.get(token.grantId) === id) context.body = this.patients.find((one) => one.id === id);
    else context.status = 403;
  }

  async #readUser(provider, context) {
    const token = await provider.AccessToken.find(context.get('authorization').replace('Bearer ', ''));
    const id = context.path.split('/').pop();
    if (token?.accountId === id) context.body = { resourceType: 'Practitioner', id, name: [{ text: `Practitioner ${id}` }] };
    else context.status = 403;
  }

  async #signIn(provider, context) {
    const { params } = await provider.interactionDetails(context.req, context.res);
    const patient = this.#launches.get(params.launch);
    let result = { error: 'invalid_request', error_description: 'no such launch' };
    const isForThisServer = params.aud === this.fhir || !params.scope.includes('fhirUser');
    if (isForThisServer && (!params.launch || this.#launches.delete(params.launch))) {
      const grant = new provider.Grant({ accountId: this.user, clientId: params.client_id });
      grant.addOIDCScope(params.scope);
      result = { login: { accountId: this.user }, consent: { grantId: await grant.save() } };
      this.#patientOfGrant.set(result.consent.grantId, patient);
    }
    context.redirect(await provider.interactionResult(context.req, context.res, result));
  }

  #spoilt(token) {
    const { claims, isUnsigned } = this.faults;
    if (!claims && !isUnsigned) return token;
    const changed = { ...JSON.parse(Buffer.from(token.split('.')[1], 'base64url')), ...claims };
    const text = `${inBase64url({ alg: isUnsigned ? 'none' : 'RS256' })}.${inBase64url(changed)}`;
    return `${text}.${isUnsigned ? '' : sign('sha256', Buffer.from(text), this.#key).toString('base64url')}`;
  }
}
